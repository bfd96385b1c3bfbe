<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import ActionForm from '../parts/dialogs/ActionForm.vue'
import { parseAmount, remaining, sumOf } from '@/ui/money'
import type { ConsolePayment, RefundInput } from '../orders/useOrders'
import type { PaymentRefund } from './usePaymentRefund'

/** Refunds a plain amount of a payment, or records such a refund. */
const props = defineProps<{ payment: ConsolePayment; action: PaymentRefund }>()
const { t, locale } = useI18n()
const { money } = useFormat()

const { attempt, run } = props.action

const last = attempt.value && (JSON.parse(attempt.value.input) as RefundInput)
/** Prefills the dialog, so that confirming it unchanged retries the same refund. */
const sent = last?.paymentId === props.payment.id ? last : null

const left = computed(() => remaining(props.payment.captured.amount, props.payment.refunded.amount))
const currencyCode = computed(() => props.payment.captured.currencyCode)
/** The refunded amount when the dialog opened. The server rejects the refund if it has grown since. */
const expectedRefunded = sent?.expectedRefunded ?? {
  amount: sumOf(props.payment.refunds.filter(({ status }) => status !== 'FAILED').map(({ amount }) => amount.amount)),
  currencyCode: currencyCode.value,
}
const due = props.payment.refundDue
const expectedRefundDue = sent ? sent.expectedRefundDue : due && { amount: due.amount, currencyCode: due.currencyCode }
const suggested = sent?.amount?.amount ?? due?.amount ?? left.value
const typed = ref(locale.value === 'de' ? suggested.replace('.', ',') : suggested)
const reason = ref(sent?.reason ?? '')
/** The money was refunded outside the shop, so the refund is only recorded. */
const isElsewhere = ref(sent?.returnedElsewhere ?? Boolean(due))
/** Staff have yet to send the refund of a bank transfer. */
const recordLater = computed(() => props.payment.manual && !isElsewhere.value)
const amount = computed(() => parseAmount(typed.value, left.value))
const inCurrency = (sum: string) => money({ amount: sum, currencyCode: currencyCode.value })
const text = computed(() => {
  const rest = due && isElsewhere.value ? '' : t('consoleOrders.refund.rest')
  if (amount.value === null) return rest
  if (recordLater.value) return `${t('consoleOrders.refund.manual', { amount: inCurrency(amount.value) })} ${rest}`
  const what = isElsewhere.value ? 'consoleOrders.refund.booked' : 'consoleOrders.refund.text'
  return `${t(what, { amount: inCurrency(amount.value) })} ${rest}`
})
const mistake = computed(() =>
  amount.value === null ? t('consoleOrders.refund.limit', { limit: inCurrency(left.value) }) : undefined,
)

function confirm() {
  if (amount.value === null) return
  // A full refund sends no amount, so that it also covers pending refunds. A retry repeats its amount, even if that is
  // the whole remainder by now. Without an amount, a bank transfer would record only what is due.
  const isRest = !props.payment.manual && amount.value === left.value && amount.value !== sent?.amount?.amount
  return run({
    paymentId: props.payment.id,
    amount: isRest ? null : { amount: amount.value, currencyCode: currencyCode.value },
    reason: reason.value.trim(),
    returnedElsewhere: isElsewhere.value,
    recordLater: recordLater.value,
    expectedRefunded,
    expectedRefundDue,
  })
}
</script>

<template>
  <ActionForm
    :confirm="$t(`consoleOrders.refund.${payment.manual && isElsewhere ? 'record' : 'action'}`)"
    :success="$t(`consoleOrders.refund.${isElsewhere ? 'isBooked' : recordLater ? 'isDue' : 'done'}`)"
    :disabled="amount === null || reason.trim() === ''"
    destructive
    :action="action"
    :submit="confirm"
  >
    <UFormField :label="$t('consoleOrders.refund.amount', { currency: currencyCode })" required :error="mistake">
      <UInput v-model="typed" inputmode="decimal" class="w-40" />
    </UFormField>
    <UFormField :label="$t('consoleOrders.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <UCheckbox
      v-model="isElsewhere"
      :label="$t(`consoleOrders.refund.${payment.manual ? 'sent' : 'elsewhere'}`)"
      :description="$t(`consoleOrders.refund.${payment.manual ? 'sentText' : 'elsewhereText'}`)"
    />
    <p v-if="text" role="status" class="rounded bg-muted p-3 text-sm">{{ text }}</p>
  </ActionForm>
</template>
