<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import SectionHead from '../parts/layout/SectionHead.vue'
import type { Product } from './productForm'

defineProps<{ product: Product }>()
const { dateTime, money } = useFormat()
</script>

<template>
  <section class="text-sm">
    <SectionHead :title="$t('consoleProducts.history.title')" class="text-base" />
    <p v-if="product.lowestPriorPrice" class="mb-3 text-toned">
      {{ $t('consoleProducts.history.lowest', { price: money(product.lowestPriorPrice) }) }}
    </p>
    <ol class="divide-y divide-(--ui-border-muted) border-y border-default">
      <li class="flex justify-between gap-3 py-2">
        <MoneyText :value="product.price" class="font-medium text-highlighted" />
        <span class="text-muted">{{ $t('consoleProducts.history.current') }}</span>
      </li>
      <li v-for="past in product.priceHistory" :key="past.endedAt" class="flex justify-between gap-3 py-2">
        <MoneyText :value="past.price" />
        <span class="text-muted">{{ $t('consoleProducts.history.until', { date: dateTime(past.endedAt) }) }}</span>
      </li>
    </ol>
  </section>
</template>
