<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import type { Period } from '../reports/dateRange'
import { SalesBreakdownQuery } from '../reports/documents'
import { keepingRange } from '../reports/useDateRange'

/** The products with the highest net sales in a currency. */
const props = defineProps<{ period: Period; currency: string }>()

const EVERY_MS = 120_000

const route = useRoute()
const catalogLanguage = useCatalogLanguage()
const variables = computed(() => ({ ...props.period, by: 'PRODUCT' as const, first: 6 }))
const { data, error, refresh } = usePolledQuery({ query: SalesBreakdownQuery, variables }, EVERY_MS)
const products = computed(() =>
  data.value?.salesBreakdown
    .flatMap(({ rows }) => rows)
    .filter(({ netSales }) => netSales.currencyCode === props.currency),
)
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleOverview.top')">
      <RouterLink :to="keepingRange(route, 'console-reports')" class="text-sm text-primary hover:underline">
        {{ $t('consoleOverview.allProducts') }}
      </RouterLink>
    </SectionHead>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!products" :count="5" />
    <ol v-else-if="products.length > 0" class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li
        v-for="{ key, name, units, netSales } in products"
        :key="`${key} ${name}`"
        class="flex items-baseline gap-3 py-2"
      >
        <ConsoleLink
          v-if="key"
          :to="{ name: 'console-product', params: { id: key } }"
          :lang="catalogLanguage"
          class="min-w-0 truncate font-medium text-highlighted hover:underline"
        >
          {{ name }}
        </ConsoleLink>
        <span v-else>{{ name ?? $t('consoleReports.by.PRODUCT.none') }}</span>
        <span class="figures ml-auto shrink-0 text-muted">{{ $t('consoleOverview.units', units ?? 0) }}</span>
        <MoneyText :value="netSales" class="figures min-w-20 shrink-0 text-right" />
      </li>
    </ol>
    <p v-else class="border-t border-default py-4 text-sm text-muted">{{ $t('consoleOverview.noSales') }}</p>
  </section>
</template>
