<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import ImportedOrderDetails from './ImportedOrderDetails.vue'
import type { useImportedOrders } from './useImportedOrders'

/** The visitor's orders from the shop's previous software. */
defineProps<{ imported: ReturnType<typeof useImportedOrders> }>()
</script>

<template>
  <section v-if="imported.orders.length > 0 || imported.error" class="space-y-4">
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.imported.title') }}</h2>
    <ul class="divide-y divide-default border-y border-default empty:hidden">
      <li v-for="order in imported.orders" :key="order.id"><ImportedOrderDetails :order="order" /></li>
    </ul>
    <FaultNotice v-if="imported.error" :fault="imported.error" @retry="imported.retry" />
    <UButton
      v-else-if="imported.hasOlder"
      color="neutral"
      variant="outline"
      :loading="imported.fetching"
      @click="imported.showOlder"
    >
      {{ $t('orders.guest.older') }}
    </UButton>
  </section>
</template>
