<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import FoldedSection from './FoldedSection.vue'
import type { Product } from './productForm'

defineProps<{ product: Product }>()
const { dateTime, money } = useFormat()
</script>

<template>
  <FoldedSection
    :title="$t('consoleProducts.history.title')"
    :summary="product.priceHistory?.map(({ price }) => money(price)).join(', ')"
    class="text-sm"
  >
    <p v-if="product.lowestPriorPrice" class="text-toned">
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
  </FoldedSection>
</template>
