<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import PageHead from '../parts/layout/PageHead.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import { useFilters } from '../parts/lists/useFilters'
import { AbandonedCheckoutsQuery } from './documents'

const EVERY_MS = 60_000

const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { paging } = useFilters()
const variables = computed(() => ({ after: paging.after }))
const { data, error, fetching, refresh } = usePolledQuery({ query: AbandonedCheckoutsQuery, variables }, EVERY_MS)
const { nodes: rows, next } = usePagedList(() => data.value?.abandonedCheckouts)
const summary = computed(() => data.value?.abandonedCheckoutSummary)
const columns = computed(() =>
  ['email', 'items', 'total', 'created', 'status'].map((id) => ({ id, header: t(`consoleReminders.${id}`) })),
)
const keyOf = ({ id }: (typeof rows.value)[number]) => id
</script>

<template>
  <PageHead :title="$t('consoleReminders.title')" :text="$t('consoleReminders.lead')">
    <UButton v-if="can('SETTINGS_READ')" to="/console/settings/email#reminders" color="neutral" variant="outline">
      {{ $t('consoleReminders.settings') }}
    </UButton>
  </PageHead>
  <dl v-if="summary" class="mb-6 flex flex-wrap gap-x-10 gap-y-3">
    <div v-for="count in ['sent', 'recovered'] as const" :key="count">
      <dt class="text-sm text-muted">{{ $t(`consoleReminders.${count}`) }}</dt>
      <dd class="text-2xl font-semibold text-highlighted">{{ summary[count] }}</dd>
    </div>
    <div v-if="summary.recovered > 0">
      <dt class="text-sm text-muted">{{ $t('consoleReminders.amount') }}</dt>
      <dd
        v-for="total in summary.recoveredTotals"
        :key="total.currencyCode"
        class="text-2xl font-semibold text-highlighted"
      >
        <MoneyText :value="total" />
      </dd>
    </div>
  </dl>
  <FaultNotice v-if="error && rows.length === 0" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="rows"
    :columns="columns"
    :label="$t('consoleReminders.title')"
    :row-key="keyOf"
    :fetching="fetching"
    :empty="{ title: $t('consoleReminders.empty') }"
  >
    <template #email="{ row }">{{ row.email }}</template>
    <template #items="{ row }">
      <span class="block min-w-48 whitespace-normal">{{ row.items.join(', ') }}</span>
    </template>
    <template #total="{ row }"><MoneyText :value="row.total" /></template>
    <template #created="{ row }">{{ dateTime(row.createdAt) }}</template>
    <template #status="{ row }">
      <RouterLink
        v-if="row.orderId && row.orderTotal"
        :to="{ name: 'console-order', params: { id: row.orderId } }"
        class="font-medium text-primary hover:underline"
      >
        {{ $t('consoleReminders.RECOVERED') }}
        <MoneyText :value="row.orderTotal" />
      </RouterLink>
      <template v-else>{{ $t(`consoleReminders.${row.status}`) }}</template>
    </template>
  </DataTable>
  <PageTurner :paging="paging" :next="next" />
</template>
