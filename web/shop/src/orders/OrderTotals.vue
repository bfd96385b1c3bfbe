<script setup lang="ts">
import { computed } from 'vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import { pricesOf } from './current'
import type { PricedOrder } from './current'

/** The current order's prices, and the money that has moved. The amount due shows only while the customer `owes` it. */
const props = defineProps<{ order: PricedOrder; owes: boolean }>()

const AMOUNTS = ['paid', 'refunded', 'refundPending', 'due'] as const
const rows = computed(() =>
  AMOUNTS.filter((name) => !isZero(props.order.current[name].amount) && (name !== 'due' || props.owes)),
)
</script>

<template>
  <div class="figures">
    <PriceBreakdown :prices="pricesOf(order)" />
    <dl v-if="rows.length > 0" class="mt-3 space-y-2 border-t border-default pt-3 text-sm text-muted">
      <div
        v-for="name in rows"
        :key="name"
        class="flex justify-between gap-4"
        :class="{ 'text-base font-semibold text-highlighted': name === 'due' }"
      >
        <dt>{{ $t(`checkout.charges.${name}`) }}</dt>
        <dd><MoneyText :value="order.current[name]" /></dd>
      </div>
    </dl>
  </div>
</template>
