<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import OrderTable from '../orders/OrderTable.vue'
import { useOrders } from '../orders/useOrders'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { daysIn } from '../reports/dateRange'
import DateRangePicker from '../reports/DateRangePicker.vue'
import { keyOf, useDateRange } from '../reports/useDateRange'
import { UNCHOSEN_ZONE } from '../settings/timeZones'
import SetupCard from '../setup/SetupCard.vue'
import TimeZoneCard from '../setup/TimeZoneCard.vue'
import { useHealth } from '../useHealth'
import BackupNote from '../status/BackupNote.vue'
import { ReportsQuery } from './documents'
import EndingList from './EndingList.vue'
import { endings, funnelSteps } from './figures'
import FunnelList from './FunnelList.vue'
import LiveNote from './LiveNote.vue'
import ProblemSection from './ProblemSection.vue'
import SalesFigures from './SalesFigures.vue'
import SampleOrders from './SampleOrders.vue'
import TaskTiles from './TaskTiles.vue'
import VisitorReport from './VisitorReport.vue'

const EVERY_MS = 15_000
const LATEST = 6

const { can } = useSession()
const health = useHealth()
const { shop } = useShop()

const dates = useDateRange('last30')
const variables = computed(() => ({ days: daysIn(dates.period), to: dates.period.to }))
const pause = computed(() => dates.problem !== null || !can('REPORTS_READ'))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: ReportsQuery, variables, pause }, EVERY_MS)
const reports = computed(() => (isCurrent.value ? data.value?.reports : undefined))
const failures = computed(() => endings(reports.value?.sagaOutcomes ?? []))
const latest = useOrders({ first: LATEST, view: 'ALL' })

const samplesAdded = ref(0)
function showSamples() {
  samplesAdded.value += 1
  void refresh()
  void latest.refresh()
}
</script>

<template>
  <PageHead :title="$t('console.overview')">
    <template v-if="can('SYSTEM_READ')" #beside>
      <LiveNote :silent="health.silentServices.value" :fault="health.latestError.value" />
    </template>
    <BackupNote v-if="can('SYSTEM_READ')" />
  </PageHead>

  <ProblemSection v-if="can('SYSTEM_READ')" />
  <div class="space-y-6 sm:space-y-10">
    <SetupCard v-if="!shop.live && can('SETTINGS_READ')" />
    <TimeZoneCard v-else-if="shop.timeZone === UNCHOSEN_ZONE && can('SETTINGS_WRITE')" />
    <SampleOrders
      v-if="shop.demo && can('ORDERS_WRITE')"
      :offered="!latest.fetching && latest.rows.length < LATEST"
      @added="showSamples"
    />

    <section>
      <SectionHead :title="$t('consoleOverview.tasks.title')" />
      <TaskTiles :key="samplesAdded" />
    </section>

    <section v-if="can('REPORTS_READ')">
      <SectionHead :title="$t('consoleOverview.sales')" />
      <DateRangePicker :dates="dates" compares class="mb-4" />
      <SalesFigures v-if="!dates.problem" :key="`${keyOf(dates)} ${samplesAdded}`" :dates="dates" />
    </section>

    <template v-if="!pause">
      <VisitorReport :key="`${dates.period.from} ${dates.period.to}`" :period="dates.period" />
      <FaultNotice v-if="error" :fault="error" @retry="refresh" />
      <div v-else class="grid gap-x-10 gap-y-10 lg:grid-cols-2">
        <section>
          <SectionHead :title="$t('consoleOverview.funnel.title')" />
          <LoadingLines v-if="!reports" :count="5" />
          <FunnelList v-else :steps="funnelSteps(reports.checkoutFunnel)" />
        </section>
        <section>
          <SectionHead :title="$t('consoleOverview.outcomes.title')" />
          <LoadingLines v-if="!reports" :count="3" />
          <EndingList v-else-if="failures.length > 0" :endings="failures" />
          <p v-else class="border-t border-default py-4 text-sm text-muted">
            {{ $t('consoleOverview.outcomes.none') }}
          </p>
        </section>
      </div>
    </template>

    <section class="min-w-0">
      <SectionHead :title="$t('consoleOverview.latest')">
        <RouterLink :to="{ name: 'console-orders' }" class="text-sm text-primary hover:underline">
          {{ $t('consoleOverview.allOrders') }}
        </RouterLink>
      </SectionHead>
      <ListPage :list="latest">
        <template #table><OrderTable :orders="latest.rows" :fetching="latest.fetching" /></template>
      </ListPage>
    </section>
  </div>
</template>
