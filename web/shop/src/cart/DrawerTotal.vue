<script setup lang="ts">
import { toRef } from 'vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { useCartPrices } from '@/checkout/prices/useCartPrices'
import type { Cart } from './useCart'

/** The drawer's total after discounts. */
const props = defineProps<{ cart: Cart; settling: boolean }>()
const { prices, isBusy } = useCartPrices(toRef(() => props.cart))
</script>

<template>
  <PriceBreakdown v-if="prices" :prices="prices" :busy="settling || isBusy" />
</template>
