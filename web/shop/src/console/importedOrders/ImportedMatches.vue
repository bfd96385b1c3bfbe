<script setup lang="ts">
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import ImportedOrderTable from './ImportedOrderTable.vue'
import type { ImportedOrders } from './useImportedOrders'

/** The first imported orders of a search or a customer. Renders nothing if there are none. */
const props = defineProps<{ list: ImportedOrders }>()
const { filter, orders, next, error, refresh } = props.list
</script>

<template>
  <section v-if="error || orders.length > 0">
    <SectionHead :title="$t('consoleImportedOrders.title')">
      <RouterLink
        v-if="next"
        :to="{ name: 'console-imported-orders', query: { q: filter.q, customer: filter.customerId } }"
        class="text-sm text-primary hover:underline"
      >
        {{ $t('consoleImportedOrders.all') }}
      </RouterLink>
    </SectionHead>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <ImportedOrderTable v-else :orders="orders" />
  </section>
</template>
