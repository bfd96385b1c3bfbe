<script setup lang="ts">
import { toRef, watch } from 'vue'
import MinimumNotice from '@/checkout/prices/MinimumNotice.vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { useCartPrices } from '@/checkout/prices/useCartPrices'
import { basisOf } from '@/checkout/prices/useQuote'
import type { Cart } from './useCart'
import { useCartDrawer } from './useCartDrawer'

/** The drawer's total after discounts. */
const props = defineProps<{ cart: Cart; settling: boolean }>()
const emit = defineEmits<{ belowMinimum: [isBelow: boolean] }>()
const isFresh = useCartDrawer().freshBasis.value === basisOf(props.cart)
const { prices, belowMinimum, isBusy } = useCartPrices(
  toRef(() => props.cart),
  isFresh ? 'cache-first' : undefined,
)
watch(belowMinimum, (below) => emit('belowMinimum', Boolean(below)), { immediate: true })
</script>

<template>
  <MinimumNotice :below="belowMinimum" class="mb-4" />
  <PriceBreakdown v-if="prices" :prices="prices" :busy="settling || isBusy" />
</template>
