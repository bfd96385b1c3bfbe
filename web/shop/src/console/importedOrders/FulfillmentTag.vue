<script setup lang="ts">
import OrderStatusTag from '../orders/OrderStatusTag.vue'
import type { ImportedOrderRow } from './documents'

defineProps<{ order: ImportedOrderRow }>()
</script>

<template>
  <OrderStatusTag
    :status="
      order.isCancelled ? 'CANCELLED' : order.fulfillmentStatus === 'FULFILLED' ? 'SHIPPED' : order.fulfillmentStatus
    "
  />
</template>
