<script setup lang="ts">
import { useShop } from '@/shop/useShop'
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

/** One amount per currency. */
defineProps<{ sums: readonly Money[] }>()
const { shop } = useShop()
</script>

<template>
  <MoneyText v-for="sum in sums" :key="sum.currencyCode" :value="sum" class="block" />
  <MoneyText v-if="sums.length === 0" :value="{ amount: '0', currencyCode: shop.currency }" />
</template>
