<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import type { PaymentMethod } from './paymentMethods'

/** `methods` is undefined while it loads. The slot holds the shipping methods; `blocked` says that one must be chosen. */
const props = defineProps<{ methods?: readonly PaymentMethod[]; errors: readonly UserError[]; blocked?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const entered = defineModel<string | null>({ required: true })

const { t } = useI18n()
const { shop, testMode } = useShop()
const picked = ref(entered.value)
const chosen = computed({
  get: () => props.methods?.find((method) => method === picked.value) ?? props.methods?.[0],
  set: (method) => (picked.value = method ?? null),
})
const ofPayment = computed(() => props.errors.filter(({ field }) => field?.[0] === 'paymentMethod'))

const items = computed(() =>
  props.methods?.map((value) => ({
    value,
    label: t(`checkout.methods.${value}.name`),
    description: t(`checkout.methods.${value}.text`, { n: shop.value.bankTransfer.days }, shop.value.bankTransfer.days),
  })),
)
const hasTestCards = computed(() => testMode.value && props.methods?.some((method) => method !== 'bank_transfer'))

function submit() {
  if (props.blocked) return
  entered.value = chosen.value ?? null
  emit('done')
}
</script>

<template>
  <USkeleton v-if="!methods" class="mt-8 h-40 w-full" aria-hidden="true" />
  <div v-else-if="!chosen" role="alert" class="mt-8 border-l-2 border-warning py-1 pl-4">
    <p class="font-medium text-highlighted">{{ $t('checkout.payment.unavailable') }}</p>
    <p class="mt-1 text-sm text-muted">{{ $t('checkout.payment.unavailableText') }}</p>
  </div>
  <form v-else class="mt-4" @submit.prevent="submit">
    <template v-if="$slots.default">
      <div class="pt-4"><slot /></div>
      <h2 class="mt-10 mb-1 font-semibold text-highlighted">{{ $t('checkout.payment.title') }}</h2>
    </template>
    <p v-if="chosen === 'none'" class="text-muted">{{ $t('checkout.methods.none.text') }}</p>
    <template v-else>
      <p class="text-muted">{{ $t(hasTestCards ? 'checkout.payment.lead' : 'checkout.payment.choose') }}</p>
      <URadioGroup
        v-model="chosen"
        name="paymentMethod"
        :items="items"
        :legend="$t('checkout.payment.legend')"
        variant="table"
        size="lg"
        class="mt-8"
        :ui="{ legend: 'sr-only' }"
      />
    </template>
    <ActionErrors :errors="ofPayment" domain="checkout" class="mt-5" />
    <UButton type="submit" size="xl" class="mt-8" :disabled="blocked" trailing-icon="i-lucide-arrow-right">
      {{ $t('checkout.payment.next') }}
    </UButton>
  </form>
</template>
