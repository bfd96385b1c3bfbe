<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import DayFilter from '../orders/DayFilter.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePeriod } from '../parts/time/usePeriod'
import BookDownloads from './BookDownloads.vue'
import GiftCardReport from './GiftCardReport.vue'
import MarginReport from './MarginReport.vue'
import SalesSummary from './SalesSummary.vue'

const { can } = useSession()
const { filters, retype } = useFilters('from', 'to')
const { period, isInvalid } = usePeriod(filters)
const { orders: imported } = useImportedOrders(() => ({ first: 1 }))
</script>

<template>
  <PageHead :title="$t('consoleBooks.title')" :text="$t('consoleBooks.text')">
    <DayFilter :from="period.from" :to="period.to" @change="retype({ ...period, ...$event })" />
  </PageHead>

  <p v-if="isInvalid" role="alert" class="text-sm text-error">{{ $t('consoleTaxes.report.wrongPeriod') }}</p>
  <div v-else class="grid gap-10 xl:grid-cols-2">
    <section>
      <SectionHead :title="$t('consoleBooks.summary.title')">
        <RouterLink
          v-if="can('SETTINGS_READ')"
          :to="{ name: 'console-taxes', query: { tab: 'report', ...period } }"
          class="text-sm text-primary hover:underline"
        >
          {{ $t('consoleTaxes.report.title') }}
        </RouterLink>
      </SectionHead>
      <SalesSummary :from="period.from" :to="period.to" />
      <RouterLink
        v-if="imported.length > 0"
        :to="{ name: 'console-imported-orders', query: { tab: 'sales' } }"
        class="mt-4 block text-sm text-primary hover:underline"
      >
        {{ $t('consoleImportedOrders.sales.link') }}
      </RouterLink>
    </section>
    <section>
      <SectionHead :title="$t('consoleBooks.downloads.title')" />
      <BookDownloads :from="period.from" :to="period.to" />
    </section>
    <MarginReport v-if="can('CATALOGUE_READ')" :from="period.from" :to="period.to" />
    <GiftCardReport v-if="can('REFUNDS_READ')" :from="period.from" :to="period.to" />
  </div>
</template>
