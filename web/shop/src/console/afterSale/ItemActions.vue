<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import EditOrderDialog from '../edits/EditOrderDialog.vue'
import type { ConsoleOrder } from '../orders/useOrders'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import CreateReturnDialog from '../returns/CreateReturnDialog.vue'
import RefundDialog from './RefundDialog.vue'
import { refundKinds } from './refundKinds'
import { usePaymentRefund } from './usePaymentRefund'

/** The buttons that edit an order, take items back, and refund. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()
const paymentRefund = usePaymentRefund()

const ACTIONS = ['edit', 'return', 'refund'] as const

const possible = computed(() => {
  const offers = {
    edit: props.order.editable && can('ORDERS_WRITE') && can('REFUNDS_WRITE'),
    return: props.order.items.some((item) => item.returnableQuantity > 0) && can('ORDERS_WRITE'),
    refund: refundKinds(props.order).length > 0 && can('REFUNDS_WRITE'),
  }
  return ACTIONS.filter((action) => offers[action])
})
const asked = ref<(typeof ACTIONS)[number] | null>(null)
const listeners = { tried: () => emit('tried'), close: () => (asked.value = null) }
</script>

<template>
  <div class="flex flex-wrap gap-2">
    <SecondaryButton v-for="action in possible" :key="action" size="sm" @click="asked = action">
      {{ $t(`consoleAfterSale.actions.${action}`) }}
    </SecondaryButton>
    <EditOrderDialog v-if="asked === 'edit'" :order="order" v-on="listeners" />
    <CreateReturnDialog v-else-if="asked === 'return'" :order="order" v-on="listeners" />
    <RefundDialog v-else-if="asked" :order="order" :payment-refund="paymentRefund" v-on="listeners" />
  </div>
</template>
