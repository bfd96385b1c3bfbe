<script setup lang="ts">
import { computed } from 'vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import { pricesOf } from './current'
import type { PricedOrder } from './current'

/** The current order's prices, and the money that has moved. The amount due shows only while the customer `owes` it. */
const props = defineProps<{ order: PricedOrder; owes: boolean }>()

const AMOUNTS = ['paid', 'refunded', 'refundPending', 'held', 'due'] as const
const rows = computed(() =>
  AMOUNTS.flatMap((name) => {
    const value = props.order.current[name]
    return value && !isZero(value.amount) && (name !== 'due' || props.owes) ? [{ name, value }] : []
  }),
)
</script>

<template>
  <div class="figures">
    <PriceBreakdown :prices="pricesOf(order)" />
    <dl v-if="rows.length > 0" class="mt-3 space-y-2 border-t border-default pt-3 text-sm text-muted">
      <div
        v-for="{ name, value } in rows"
        :key="name"
        class="flex justify-between gap-4"
        :class="{ 'text-base font-semibold text-highlighted': name === 'due' }"
      >
        <dt>{{ $t(`checkout.charges.${name}`) }}</dt>
        <dd><MoneyText :value="value" /></dd>
      </div>
    </dl>
  </div>
</template>
