<script setup lang="ts">
import { computed, ref } from 'vue'
import { isZero, remaining } from '@/ui/money'
import { useSession } from '@/account/useSession'
import { isSold } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import CreateReturnDialog from '../returns/CreateReturnDialog.vue'
import ItemAmountDialog from './ItemAmountDialog.vue'
import ItemRefundDialog from './ItemRefundDialog.vue'

/** The buttons that refund, cancel or return some of an order's units. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()

type Action = 'refund' | 'amount' | 'cancel' | 'return'
const TEXTS = {
  refund: 'consoleAfterSale.refund.action',
  amount: 'consoleAfterSale.amount.action',
  cancel: 'consoleAfterSale.cancel.action',
  return: 'consoleReturns.create.action',
}

const possible = computed(() => {
  const { status, payments, shippingTotal } = props.order
  const items: readonly ConsoleItem[] = props.order.items
  const hasMoneyLeft = payments?.some(({ captured, refunded }) => !isZero(remaining(captured.amount, refunded.amount))) ?? false
  const offers: [Action, boolean][] = [
    ['refund', items.some((item) => item.refundableQuantity > 0) || (isSold(status) && hasMoneyLeft && !isZero(shippingTotal.amount))],
    ['amount', isSold(status) && hasMoneyLeft && items.some((item) => item.refundedQuantity < item.quantity)],
    ['cancel', items.some((item) => item.unshippedQuantity > 0)],
    ['return', items.some((item) => item.returnableQuantity > 0)],
  ]
  return offers
    .filter(([action, isPossible]) => isPossible && can(action === 'return' ? 'ORDERS_WRITE' : 'REFUNDS_WRITE'))
    .map(([action]) => action)
})
const asked = ref<Action | null>(null)
</script>

<template>
  <div class="flex flex-wrap gap-2">
    <UButton v-for="action in possible" :key="action" color="neutral" variant="outline" size="sm" @click="asked = action">
      {{ $t(TEXTS[action]) }}
    </UButton>
    <CreateReturnDialog v-if="asked === 'return'" :order="order" @tried="emit('tried')" @close="asked = null" />
    <ItemAmountDialog v-else-if="asked === 'amount'" :order="order" @tried="emit('tried')" @close="asked = null" />
    <ItemRefundDialog v-else-if="asked" :order="order" :mode="asked" @tried="emit('tried')" @close="asked = null" />
  </div>
</template>
