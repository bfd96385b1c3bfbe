<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

/** A price and, during a sale, the struck-out compare-at price. Screen readers do not announce a strike, hence the labels. */
defineProps<{ price: Money; compareAtPrice: Money | null }>()
</script>

<template>
  <span v-if="compareAtPrice" class="relative inline-flex flex-wrap items-baseline gap-x-2">
    <span class="sr-only">{{ $t('catalog.price.sale') }}</span>
    <MoneyText :value="price" class="font-medium text-error" />
    <span class="sr-only">{{ $t('catalog.price.regular') }}</span>
    <s class="text-[0.85em] text-muted"><MoneyText :value="compareAtPrice" /></s>
  </span>
  <MoneyText v-else :value="price" />
</template>
