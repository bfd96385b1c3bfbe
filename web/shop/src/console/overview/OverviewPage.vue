<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { fromMinor } from '@/ui/money'
import { useSession } from '@/account/useSession'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import OrderTable from '../orders/OrderTable.vue'
import { useOrders } from '../orders/useOrders'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import SetupCard from '../setup/SetupCard.vue'
import { useHealth } from '../useHealth'
import BackupNote from '../status/BackupNote.vue'
import DaysSwitch from './DaysSwitch.vue'
import EndingList from './EndingList.vue'
import FunnelList from './FunnelList.vue'
import LiveNote from './LiveNote.vue'
import NetSales from './NetSales.vue'
import ProblemSection from './ProblemSection.vue'
import SampleOrders from './SampleOrders.vue'
import TaskTiles from './TaskTiles.vue'
import { useReports } from './useReports'
import VisitorReport from './VisitorReport.vue'

// The chart library is as large as the rest of the console, so the figures do not wait for it.
const BarChart = defineAsyncComponent(() => import('./BarChart.vue'))

const DAYS = [1, 7, 30, 90]
const LATEST = 6

const { can } = useSession()
const { calendarDay, money, number, roundMoney } = useFormat()
const { filters, withChanges } = useFilters('days')
const catalogLanguage = useCatalogLanguage()
const health = useHealth()
const { shop } = useShop()

const days = computed(() => DAYS.find((candidate) => String(candidate) === filters.value.days) ?? 30)
const reports = useReports(days)
const { isKnown } = reports
const latest = useOrders({ first: LATEST, view: 'ALL' })

const labels = computed(() => reports.days.value.map(({ day }) => calendarDay(day)))
const orders = computed(() => reports.days.value.map((day) => day.orders))
const revenue = computed(() => reports.days.value.map((day) => day.revenueMinor))
const sumOf = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0)
const asRoundMoney = computed(() => {
  const currencyCode = reports.currency.value
  const unit = 10 ** reports.revenueDigits.value
  return (minor: number) => roundMoney(minor / unit, currencyCode)
})
const asMoney = computed(() => {
  const currencyCode = reports.currency.value
  const digits = reports.revenueDigits.value
  return (minor: number) => money({ amount: fromMinor(BigInt(minor), digits), currencyCode })
})

const samplesAdded = ref(0)
function showSamples() {
  samplesAdded.value += 1
  void reports.retry()
  void latest.retry()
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
  <div class="space-y-10">
    <SetupCard v-if="!shop.live && can('SETTINGS_READ')" />
    <SampleOrders
      v-if="shop.demo && can('ORDERS_WRITE')"
      :offered="isKnown && latest.orders.value.length < LATEST"
      @added="showSamples"
    />

    <section>
      <SectionHead :title="$t('consoleOverview.tasks.title')" />
      <TaskTiles :key="samplesAdded" />
    </section>

    <SectionHead :title="$t('consoleOverview.sales')">
      <DaysSwitch
        :options="DAYS"
        :current="days"
        :to="(option) => withChanges({ days: option === 30 ? '' : String(option) })"
      />
    </SectionHead>
    <NetSales :key="`${days} ${samplesAdded}`" :days="days" />

    <FaultNotice v-if="reports.error.value" :fault="reports.error.value" @retry="reports.retry" />
    <template v-else>
      <div v-if="!isKnown" class="grid gap-x-10 gap-y-8 lg:grid-cols-2" aria-hidden="true">
        <USkeleton v-for="index in 2" :key="index" class="h-60 w-full" />
      </div>
      <section v-else class="grid grid-cols-1 gap-x-10 gap-y-8 lg:grid-cols-2">
        <div>
          <RouterLink
            :to="{ name: 'console-orders', query: { from: reports.days.value[0]?.day } }"
            class="text-heading font-semibold text-highlighted hover:underline"
          >
            {{ number(sumOf(orders)) }}
          </RouterLink>
          <BarChart
            :title="$t('consoleOverview.orders')"
            :label-header="$t('consoleOverview.day', { zone: shop.timeZone })"
            :labels="labels"
            :values="orders"
            :format="number"
            :axis="number"
          />
        </div>
        <div>
          <div class="flex flex-wrap items-baseline gap-x-3">
            <p class="text-heading font-semibold text-highlighted">{{ asMoney(sumOf(revenue)) }}</p>
            <p v-for="other in reports.otherRevenue.value" :key="other.currencyCode" class="text-muted">
              +
              <MoneyText :value="other" />
            </p>
          </div>
          <BarChart
            :title="$t('consoleOverview.revenue')"
            :label-header="$t('consoleOverview.day', { zone: shop.timeZone })"
            :labels="labels"
            :values="revenue"
            :format="asMoney"
            :axis="asRoundMoney"
          />
        </div>
      </section>

      <VisitorReport :days="reports.days.value" />

      <div class="grid gap-x-10 gap-y-10 lg:grid-cols-2">
        <section>
          <SectionHead :title="$t('consoleOverview.funnel.title')" />
          <LoadingLines v-if="!isKnown" :count="5" />
          <FunnelList v-else :steps="reports.funnel.value" />
        </section>
        <section>
          <SectionHead :title="$t('consoleOverview.outcomes.title')" />
          <LoadingLines v-if="!isKnown" :count="3" />
          <EndingList v-else-if="reports.endings.value.length > 0" :endings="reports.endings.value" />
          <p v-else class="border-t border-default py-4 text-sm text-muted">
            {{ $t('consoleOverview.outcomes.none') }}
          </p>
        </section>
      </div>

      <div class="space-y-10">
        <section class="min-w-0">
          <SectionHead :title="$t('consoleOverview.latest')">
            <RouterLink :to="{ name: 'console-orders' }" class="text-sm text-primary hover:underline">
              {{ $t('consoleOverview.allOrders') }}
            </RouterLink>
          </SectionHead>
          <FaultNotice
            v-if="latest.error.value && latest.orders.value.length === 0"
            :fault="latest.error.value"
            @retry="latest.retry"
          />
          <OrderTable v-else :orders="latest.orders.value" :fetching="latest.fetching.value" />
        </section>
        <section>
          <SectionHead :title="$t('consoleOverview.top')" />
          <LoadingLines v-if="!isKnown" :count="5" />
          <ol
            v-else-if="reports.topProducts.value.length > 0"
            class="divide-y divide-(--ui-border-muted) border-y border-default text-sm"
          >
            <li
              v-for="product in reports.topProducts.value"
              :key="product.productId"
              class="flex items-baseline gap-3 py-2"
            >
              <ConsoleLink
                :to="{ name: 'console-product', params: { id: product.productId } }"
                :lang="catalogLanguage"
                class="min-w-0 truncate font-medium text-highlighted hover:underline"
              >
                {{ product.name }}
              </ConsoleLink>
              <span class="figures ml-auto shrink-0 text-muted">{{ $t('consoleOverview.units', product.units) }}</span>
              <MoneyText
                v-for="sum in product.revenue"
                :key="sum.currencyCode"
                :value="sum"
                class="figures min-w-20 shrink-0 text-right"
              />
            </li>
          </ol>
          <p v-else class="border-t border-default py-4 text-sm text-muted">{{ $t('consoleOverview.noSales') }}</p>
        </section>
      </div>
    </template>
  </div>
</template>
