<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import DateRangePicker from '../reports/DateRangePicker.vue'
import { useDateRange } from '../reports/useDateRange'
import BookDownloads from './BookDownloads.vue'
import GiftCardReport from './GiftCardReport.vue'
import MarginReport from './MarginReport.vue'
import SalesSummary from './SalesSummary.vue'

const { can } = useSession()
const dates = useDateRange('thisMonth')
const { orders: imported } = useImportedOrders(() => ({ first: 1 }))
</script>

<template>
  <PageHead :title="$t('consoleBooks.title')" :text="$t('consoleBooks.text')" />
  <DateRangePicker :dates="dates" class="mb-6" />

  <div v-if="!dates.problem" class="grid gap-10 xl:grid-cols-2">
    <section>
      <SectionHead :title="$t('consoleBooks.summary.title')" />
      <SalesSummary v-bind="dates.period" />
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
      <BookDownloads v-bind="dates.period" />
    </section>
    <MarginReport v-if="can('CATALOGUE_READ')" v-bind="dates.period" />
    <GiftCardReport v-bind="dates.period" />
  </div>
</template>
