<script setup lang="ts">
import { computed } from 'vue'
import { sumOf } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { Services } from './useQuotes'

/** What labels cost together, in each of their currencies, and how many have no price. */
const props = defineProps<{ prices: readonly (Services[number]['price'] | undefined)[]; loading: boolean }>()
const { money } = useFormat()

const known = computed(() => props.prices.filter((price) => !!price))
const total = computed(() =>
  [...new Set(known.value.map(({ currencyCode }) => currencyCode))]
    .map((currencyCode) => {
      const amounts = known.value.filter((price) => price.currencyCode === currencyCode).map(({ amount }) => amount)
      return money({ amount: sumOf(amounts), currencyCode })
    })
    .join(' + '),
)
</script>

<template>
  <p v-if="loading" class="text-muted">{{ $t('consoleLabels.price.loading') }}</p>
  <p v-else-if="known.length === 0" class="text-muted">{{ $t('consoleLabels.price.unknown') }}</p>
  <p v-else>
    <strong class="text-base font-semibold text-highlighted">
      {{ $t('consoleLabels.price.total', { amount: total }, known.length) }}
    </strong>
    <span v-if="known.length < prices.length" class="block text-warning">
      {{ $t('consoleLabels.price.missing', prices.length - known.length) }}
    </span>
  </p>
</template>
