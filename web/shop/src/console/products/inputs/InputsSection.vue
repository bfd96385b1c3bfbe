<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import SectionHead from '../../parts/layout/SectionHead.vue'
import { InputsQuery } from './documents'
import type { Input } from './inputForm'
import InputsDialog from './InputsDialog.vue'

/** The inputs that shoppers fill in for the product of the variant `id`. */
const props = defineProps<{ id: string; currency: string }>()
const emit = defineEmits<{ saved: [] }>()
const { t } = useI18n()
const { can } = useSession()
const { data, error, executeQuery } = useQuery({
  query: InputsQuery,
  variables: computed(() => ({ id: props.id })),
  requestPolicy: 'network-only',
})
const group = computed(() => data.value?.product?.group)
const edited = ref<readonly Partial<Input>[]>()

/** The keys that address a gift card's email, with their maximum lengths. */
const GIFT = { recipient_email: 254, recipient_name: 100, sender_name: 100, gift_message: 300 }
const giftInputs = computed(() =>
  Object.entries(data.value?.product?.giftCard ? GIFT : {})
    .map(([key, maxLength]) => ({ key, maxLength: Number(maxLength), label: t(`consoleProducts.inputs.gift.${key}`) }))
    .filter(({ key }) => group.value?.inputs.every((input) => input.key !== key)),
)
</script>

<template>
  <section class="border-t border-default pt-5">
    <SectionHead :title="$t('consoleProducts.inputs.title')">
      <UButton
        v-if="group && can('CATALOGUE_WRITE')"
        color="neutral"
        variant="outline"
        size="sm"
        @click="edited = group.inputs.length > 0 ? group.inputs : [{}]"
      >
        {{ $t(`consoleProducts.inputs.${group.inputs.length > 0 ? 'edit' : 'add'}`) }}
      </UButton>
    </SectionHead>
    <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
    <template v-if="group">
      <p v-if="group.inputs.length === 0" class="text-sm text-muted">{{ $t('consoleProducts.inputs.none') }}</p>
      <p
        v-for="input in group.inputs"
        :key="input.key"
        class="flex flex-wrap gap-x-3 py-0.5 text-sm wrap-anywhere text-muted"
      >
        <span class="font-medium text-highlighted">{{ input.label }}</span>
        <span>{{ $t(`consoleProducts.inputs.types.${input.type}`) }}</span>
        <span v-if="input.required">{{ $t('consoleProducts.inputs.required') }}</span>
        <!-- prettier-ignore -->
        <span v-if="input.surcharge">+<MoneyText :value="input.surcharge" /></span>
      </p>
      <UButton
        v-if="giftInputs.length > 0 && can('CATALOGUE_WRITE')"
        color="neutral"
        variant="outline"
        class="mt-3"
        @click="edited = [...group.inputs, ...giftInputs]"
      >
        {{ $t('consoleProducts.inputs.addGift') }}
      </UButton>
      <InputsDialog
        v-if="edited"
        :group-id="group.id"
        :inputs="edited"
        :currency="currency"
        :free="data?.product?.giftCard"
        @saved="emit('saved')"
        @close="edited = undefined"
      />
    </template>
  </section>
</template>
