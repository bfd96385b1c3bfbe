<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import { isZero, sumOf } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import HoldNotice from './HoldNotice.vue'
import { hasBalance, isToCollect } from './outcomes'
import PaymentLink from './PaymentLink.vue'
import type { ConsoleOrder } from './useOrders'
import WaiveDialog from './WaiveDialog.vue'

/** Says that an order waits for a payment, or that staff must send a refund. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { money, dateTime } = useFormat()
const { can } = useSession()
const waiving = shallowRef<ConsoleOrder['balanceDue'] | null>(null)

const refundDue = computed(() => ({
  amount: sumOf(props.order.payments?.flatMap((payment) => payment.refundDue?.amount ?? []) ?? []),
  currencyCode: props.order.total.currencyCode,
}))

const awaited = computed(() => {
  const { order } = props
  if (hasBalance(order))
    return `balance.${order.paymentProcessing ? 'processing' : isToCollect(order) ? order.paymentMethod : 'text'}`
  if (!order.awaitingPayment || !order.paymentDueAt) return null
  return `awaiting.${order.paymentProcessing ? 'processing' : order.paymentMethod === 'bank_transfer' ? 'transfer' : 'hosted'}`
})
</script>

<template>
  <p v-if="!isZero(refundDue.amount)" role="alert" class="rounded border border-warning p-3 text-sm">
    <strong class="block font-medium text-highlighted">
      {{ $t('consoleOrders.refundDue.name', { amount: money(refundDue) }) }}
    </strong>
    {{ $t('consoleOrders.refundDue.text') }}
  </p>
  <HoldNotice v-if="order.amountHeld" :order="order" :held="order.amountHeld" @tried="emit('tried')" />
  <div v-if="awaited" class="flex flex-wrap items-center gap-3 rounded border border-default p-3 text-sm">
    <p class="mr-auto">
      <strong v-if="hasBalance(order)" class="block font-medium text-highlighted">
        {{ $t('consoleOrders.balance.name', { amount: money(order.balanceDue) }) }}
      </strong>
      {{
        $t(`consoleOrders.${awaited}`, {
          amount: money(order.balanceDue),
          reference: order.number,
          at: order.paymentDueAt && dateTime(order.paymentDueAt),
        })
      }}
    </p>
    <SecondaryButton
      v-if="hasBalance(order) && !order.paymentProcessing && can('REFUNDS_WRITE')"
      size="sm"
      @click="waiving = order.balanceDue"
    >
      {{ $t('consoleOrders.waive.action') }}
    </SecondaryButton>
    <PaymentLink v-if="!order.paymentProcessing" :order="order" @tried="emit('tried')" />
  </div>
  <WaiveDialog v-if="waiving" :order-id="order.id" :due="waiving" @tried="emit('tried')" @close="waiving = null" />
</template>
