<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { FixedPriceListsQuery } from './documents'

/** Names the price lists with fixed prices, which a new base price does not change. */
const { data } = useQuery({ query: FixedPriceListsQuery, variables: {}, requestPolicy: 'cache-and-network' })
const lists = computed(
  () => data.value?.priceLists.filter((list) => list.priceCount > 0 && list.status !== 'ENDED') ?? [],
)
</script>

<template>
  <p v-if="lists.length > 0" class="text-sm wrap-anywhere text-warning">
    {{ $t('consolePriceLists.notice.fixed', { names: lists.map(({ name }) => name).join(', ') }) }}
  </p>
</template>
