<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { useIntervalFn } from '@vueuse/core'
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { changeOf, comparedPeriods } from './comparison'
import { ComparedSalesQuery } from './documents'

/** Net sales in each currency and the number of orders, compared with the period before. */
const props = defineProps<{ days: number }>()

// Slower than the reports beside it, because this reads every order of both periods.
const EVERY_MS = 120_000

const { shop } = useShop()
const { money, number, percent } = useFormat()
const time = ref(new Date())
useIntervalFn(() => {
  if (!document.hidden) time.value = new Date()
}, EVERY_MS)
const periods = computed(() => comparedPeriods(time.value, props.days, shop.value.timeZone))
const { data, error } = useQuery({ query: ComparedSalesQuery, variables: periods, requestPolicy: 'network-only' })

const tiles = computed(() => {
  const both = [data.value?.current ?? [], data.value?.earlier ?? []]
  const currencies = new Set([shop.value.currency, ...both.flat().map(({ netSales }) => netSales.currencyCode)])
  const sales = [...currencies].map((currencyCode) => {
    const amounts = both.map(
      (rows) => rows.find(({ netSales }) => netSales.currencyCode === currencyCode)?.netSales.amount ?? '0',
    )
    return {
      label: 'consoleBooks.summary.lines.netSales',
      texts: amounts.map((amount) => money({ amount, currencyCode })),
      change: changeOf(Number(amounts[0]), Number(amounts[1])),
    }
  })
  const [now = 0, earlier = 0] = both.map((rows) => rows.reduce((sum, { orders }) => sum + orders, 0))
  return [...sales, { label: 'console.orders', texts: [number(now), number(earlier)], change: changeOf(now, earlier) }]
})
</script>

<template>
  <p v-if="error" class="text-sm text-muted">{{ $t('consoleOverview.tasks.unknown') }}</p>
  <USkeleton v-else-if="!data" class="h-34 w-full" aria-hidden="true" />
  <div v-else class="space-y-2 text-sm text-muted">
    <dl class="flex flex-wrap gap-px overflow-hidden rounded-md border border-default bg-(--ui-border)">
      <div
        v-for="({ label, texts, change }, index) in tiles"
        :key="index"
        class="grow basis-56 space-y-1 bg-default p-4"
      >
        <dt>{{ $t(label) }}</dt>
        <dd>
          <span class="mr-2 text-heading font-semibold text-highlighted">{{ texts[0] }}</span>
          <span v-if="change" :class="change > 0 ? 'text-success' : 'text-error'">
            {{ (change > 0 ? '+' : '') + percent(change) }}
          </span>
        </dd>
        <dd>{{ $t('consoleOverview.earlier', { n: days, value: texts[1] }, days) }}</dd>
      </div>
    </dl>
    <!-- prettier-ignore -->
    <p>
      <RouterLink
        :to="{ name: 'console-books', query: { from: periods.from, to: periods.to } }"
        class="text-primary underline"
      >
        {{ $t('consoleBooks.summary.lines.netSales') }}
      </RouterLink>: {{ $t('consoleBooks.netSalesText') }}
    </p>
  </div>
</template>
