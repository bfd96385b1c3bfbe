<script setup lang="ts">
import { computed, ref } from 'vue'
import { splitTotal } from '@/checkout/codes/giftCards'
import type { GiftCard } from '@/checkout/codes/giftCards'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { shortProducts } from './draftForm'
import type { Draft } from './draftForm'
import DraftGiftCards from './DraftGiftCards.vue'
import type { Payment } from './useDraftActions'
import { usePaymentMethods } from './useDrafts'

/** Asks how a draft is paid. It was just saved, so its total and stock are current. The slot holds the errors. */
const props = defineProps<{ draft: Draft; pending: boolean; sendsEmail: boolean }>()
const emit = defineEmits<{ confirm: [payment: Payment] }>()
const { money } = useFormat()
const methods = usePaymentMethods(() => props.draft)

const cards = ref<GiftCard[]>([])
const typedCode = ref('')
const chosen = ref('')
const split = computed(() => splitTotal(props.draft.total, cards.value, chosen.value))
const method = computed(() => (isZero(split.value.left.amount) ? 'none' : chosen.value))
const isLink = computed(() => methods.value.some(({ value, kind }) => value === method.value && kind === 'hosted'))
const short = computed(() => [...shortProducts(props.draft.items).values()])
</script>

<template>
  <FormDialog
    :title="$t('consoleDrafts.complete.title', { total: money(draft.total) })"
    :text="
      $t('consoleDrafts.complete.text', {
        customer: [draft.shippingAddress.fullName, draft.email].filter(Boolean).join(', '),
      })
    "
    :confirm="$t(isLink && sendsEmail ? 'consoleDrafts.complete.send' : 'consoleDrafts.create')"
    :disabled="!method || typedCode !== '' || short.length > 0"
    :action="{ pending }"
    :submit="() => emit('confirm', { paymentMethod: method, giftCardCodes: cards.map(({ code }) => code) })"
  >
    <DraftGiftCards v-if="short.length === 0" v-model="cards" v-model:typed="typedCode" :split="split" />
    <div v-if="short.length > 0" role="alert" class="space-y-2 text-sm text-error">
      <p v-for="(item, at) in short" :key="at">
        {{ item.name }}: {{ $t('consoleDrafts.short', { n: item.stockQuantity }) }}
      </p>
    </div>
    <fieldset v-else-if="method !== 'none'" class="space-y-2 text-sm">
      <legend class="sr-only">{{ $t('consoleDrafts.complete.payment') }}</legend>
      <label
        v-for="{ value, kind, name } in methods"
        :key="value"
        class="flex cursor-pointer gap-3 rounded-md border border-accented p-3 has-checked:border-primary"
      >
        <input
          v-model="chosen"
          type="radio"
          name="paymentMethod"
          :value="value"
          class="mt-0.5 size-4 shrink-0 accent-primary"
        />
        <span>
          <span class="block font-medium text-highlighted">
            {{ name ? $t('consoleDrafts.complete.namedLink', { name }) : $t(`consoleDrafts.complete.${kind}.name`) }}
          </span>
          <span class="block text-muted">{{ $t(`consoleDrafts.complete.${kind}.text`) }}</span>
        </span>
      </label>
      <p v-if="!draft.email && method === 'bank_transfer'" class="text-warning">
        {{ $t('consoleDrafts.complete.noAddress') }}
      </p>
      <p v-else-if="!sendsEmail && (isLink || method === 'bank_transfer')" class="text-warning">
        {{ $t('consoleDrafts.complete.noEmail') }}
      </p>
    </fieldset>
    <slot />
  </FormDialog>
</template>
