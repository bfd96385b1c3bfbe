<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import { ShownPriceQuery } from './documents'

/** Says that a price list replaces a variant's base price. Give it a new key when the variant changes. */
const props = defineProps<{ productId: string }>()
const { money } = useFormat()
const { data } = useQuery({ query: ShownPriceQuery, variables: { id: props.productId }, requestPolicy: 'network-only' })
const product = computed(() => data.value?.product)
</script>

<template>
  <p
    v-if="product && product.price.amount !== product.basePrice.amount"
    class="mb-6 border-l-2 border-primary py-1 pl-4 text-sm"
  >
    {{ $t('consolePriceLists.notice.replaced', { price: money(product.price), base: money(product.basePrice) }) }}
    <RouterLink :to="{ name: 'console-price-lists' }" class="text-primary underline">
      {{ $t('consolePriceLists.title') }}
    </RouterLink>
  </p>
</template>
