<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { isZero, remaining } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { readPositiveMoney, typedIn } from '../parts/forms/numbers'
import { MarkOrderPaidMutation } from '../payments/documents'
import type { Receivable } from './outcomes'
import type { ConsoleOrder } from './useOrders'

/** Records money that staff received, which may be less or more than expected. */
const props = defineProps<{ order: ConsoleOrder; expected: Receivable }>()

const { locale } = useI18n()
const { money } = useFormat()
const action = useAction(MarkOrderPaidMutation)

const { currencyCode } = props.order.total
const due = { amount: props.expected.amount, currencyCode }
const isLate = props.expected.kind === 'late'

const typed = ref(typedIn(locale.value, due.amount))
const note = ref('')
const confirmsAnyway = ref(false)

const amount = computed(() => readPositiveMoney(typed.value, currencyCode))
const gap = computed(() => {
  if (!amount.value || isLate || amount.value.amount === due.amount) return null
  const short = remaining(due.amount, amount.value.amount)
  return isZero(short)
    ? { kind: 'over', amount: remaining(amount.value.amount, due.amount) }
    : { kind: 'short', amount: short }
})
const mayConfirm = computed(
  () =>
    gap.value?.kind === 'short' &&
    props.expected.kind === 'awaited' &&
    !props.order.items.some(({ giftCard }) => giftCard),
)

function record() {
  if (!amount.value) return
  return action.run({
    orderId: props.order.id,
    note: note.value.trim() || null,
    // An order that has ended has no balance to compare. Without an amount, its transfer is recorded only once.
    amount:
      isLate && amount.value.amount === due.amount && due.amount === props.order.total.amount ? null : amount.value,
    expectedBalanceDue: isLate ? null : due,
    confirm: mayConfirm.value && confirmsAnyway.value,
  })
}
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.markPaid.title')"
    :text="$t(`consoleOrders.markPaid.${expected.kind}`, { amount: money(due), reference: order.number })"
    :confirm="$t(`consoleOrders.markPaid.${gap?.kind === 'short' ? 'record' : 'action'}`)"
    :success="$t('consoleOrders.markPaid.done')"
    :disabled="!amount"
    :action="action"
    :submit="record"
  >
    <p v-if="order.paymentProcessing" class="border-l-2 border-warning pl-3 text-sm">
      {{ $t('consoleOrders.balance.processing') }}
    </p>
    <UFormField
      :label="$t('consoleOrders.markPaid.amount', { currency: currencyCode })"
      required
      :error="amount ? undefined : $t('consoleAfterSale.amount.invalid')"
    >
      <UInput v-model="typed" inputmode="decimal" class="w-40" autocomplete="off" />
    </UFormField>
    <p v-if="gap" role="status" class="border-l-2 border-warning pl-3 text-sm">
      {{ $t(`consoleOrders.markPaid.${gap.kind}`, { amount: money({ amount: gap.amount, currencyCode }) }) }}
    </p>
    <UCheckbox
      v-if="mayConfirm"
      v-model="confirmsAnyway"
      :label="$t('consoleOrders.markPaid.confirm')"
      :description="$t('consoleOrders.markPaid.confirmText')"
    />
    <UFormField :label="$t('consoleOrders.markPaid.note')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="note" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
