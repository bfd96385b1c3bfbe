<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import { useMethodName } from '../orders/useMethodName'
import type { ConsoleOrder } from '../orders/useOrders'
import ItemAmountForm from './ItemAmountForm.vue'
import ItemRefundForm from './ItemRefundForm.vue'
import PaymentRefundForm from './PaymentRefundForm.vue'
import { refundablePayments } from './payout'
import { refundKinds } from './refundKinds'
import type { PaymentRefund } from './usePaymentRefund'

/** Refunds items, shipping or an amount. */
const props = defineProps<{ order: ConsoleOrder; paymentRefund: PaymentRefund }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const listeners = { tried: () => emit('tried'), close: () => emit('close') }
const { t } = useI18n()
const { money } = useFormat()
const methodOf = useMethodName()

// Fixed while the dialog is open, so that a retry after a lost response is the same request.
const kinds = refundKinds(props.order).map((value) => ({ value, label: t(`consoleAfterSale.refund.kinds.${value}`) }))
const payments = refundablePayments(props.order)
const options = payments.map((it) => ({
  value: it.id,
  text: `${methodOf(it, props.order.paymentMethod)} · ${money(it.captured)}`,
}))

const kind = ref(kinds[0]?.value)
const paymentId = ref((payments.findLast(({ method }) => method !== 'gift_card') ?? payments[0])?.id ?? '')
const payment = computed(() => payments.find(({ id }) => id === paymentId.value))
</script>

<template>
  <UModal
    open
    :title="$t('consoleAfterSale.refund.title', { number: order.number })"
    :description="$t('consoleAfterSale.refund.text')"
    :ui="{ description: 'mt-2 text-toned', body: 'space-y-5' }"
    @update:open="emit('close')"
  >
    <template #body>
      <URadioGroup v-if="kinds.length > 1" v-model="kind" :legend="$t('consoleAfterSale.refund.kind')" :items="kinds" />
      <ItemRefundForm v-if="kind === 'items'" :order="order" v-on="listeners" />
      <ItemAmountForm v-else-if="kind === 'price'" :order="order" v-on="listeners" />
      <template v-else-if="payment">
        <SelectField
          v-if="payments.length > 1"
          v-model="paymentId"
          :label="$t('consoleAfterSale.destination.label')"
          :options="options"
        />
        <PaymentRefundForm :key="payment.id" :payment="payment" :action="paymentRefund" v-on="listeners" />
      </template>
    </template>
  </UModal>
</template>
