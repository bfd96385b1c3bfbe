<script setup lang="ts">
import { toRef, watch } from 'vue'
import MinimumNotice from '@/checkout/prices/MinimumNotice.vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { useCartPrices } from '@/checkout/prices/useCartPrices'
import type { Cart } from './useCart'

/** The drawer's total after discounts. */
const props = defineProps<{ cart: Cart; settling: boolean }>()
const emit = defineEmits<{ belowMinimum: [isBelow: boolean] }>()
const { prices, belowMinimum, isBusy } = useCartPrices(toRef(() => props.cart))
watch(belowMinimum, (below) => emit('belowMinimum', Boolean(below)), { immediate: true })
</script>

<template>
  <MinimumNotice :below="belowMinimum" class="mb-4" />
  <PriceBreakdown v-if="prices" :prices="prices" :busy="settling || isBusy" />
</template>
