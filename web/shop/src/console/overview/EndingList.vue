<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import OrderStatusTag from '../orders/OrderStatusTag.vue'
import { useFailures } from '../orders/useFailures'
import type { Ending } from './figures'

/** The checkouts that did not end as a confirmed order. */
defineProps<{ endings: readonly Ending[] }>()
const { nameOf } = useFailures()
const { percent } = useFormat()
</script>

<template>
  <table class="w-full text-sm">
    <thead class="text-left text-xs text-muted">
      <tr class="border-b border-default">
        <th scope="col" class="py-1.5 font-medium">{{ $t('consoleOverview.outcomes.how') }}</th>
        <th scope="col" class="py-1.5 pl-3 text-right font-medium">{{ $t('console.orders') }}</th>
        <th scope="col" class="py-1.5 pl-3 text-right font-medium">{{ $t('consoleOverview.outcomes.share') }}</th>
      </tr>
    </thead>
    <tbody class="divide-y divide-(--ui-border-muted)">
      <tr v-for="ending in endings" :key="`${ending.outcome}${ending.code}`">
        <td class="py-2">
          <RouterLink
            :to="{ name: 'console-orders', query: { status: ending.outcome } }"
            class="inline-flex flex-wrap items-baseline gap-x-3 hover:underline"
          >
            <OrderStatusTag :status="ending.outcome" />
            <span v-if="ending.code" class="text-muted">{{ nameOf(ending.code) }}</span>
          </RouterLink>
        </td>
        <td class="figures py-2 pl-3 text-right text-highlighted">{{ ending.sagas }}</td>
        <td class="figures py-2 pl-3 text-right text-muted">{{ percent(ending.share) }}</td>
      </tr>
    </tbody>
  </table>
</template>
