<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { CurrenciesWithoutRateQuery } from './documents'

/** Warns that an amount cannot be converted to or from some of the shop's currencies. `message` is the key of another text. */
defineProps<{ message?: string }>()
const { data } = useQuery({ query: CurrenciesWithoutRateQuery, requestPolicy: 'network-only' })
const currencies = computed(() => data.value?.shop?.currenciesWithoutRate?.join(', '))
</script>

<template>
  <p v-if="currencies" role="status" class="border-l-2 border-warning pl-3 text-sm">
    {{ $t(message ?? 'console.missingRate', { currencies }) }}
  </p>
</template>
