<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useList } from '../parts/lists/useList'
import { AbandonedCheckoutsQuery } from './documents'

const EVERY_MS = 60_000

const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { paging } = useFilters()
const query = usePolledQuery({ query: AbandonedCheckoutsQuery, variables: () => ({ after: paging.after }) }, EVERY_MS)
const list = useList(query, (data) => data.abandonedCheckouts)
const summary = computed(() => query.data.value?.abandonedCheckoutSummary)
const columns = computed(() =>
  ['email', 'items', 'total', 'created', 'status'].map((id) => ({ id, header: t(`consoleReminders.${id}`) })),
)
</script>

<template>
  <ListPage
    :title="$t('consoleReminders.title')"
    :text="$t('consoleReminders.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consoleReminders.empty') }"
    keep-rows-on-error
  >
    <template #buttons>
      <SecondaryButton v-if="can('SETTINGS_READ')" to="/console/settings/email#reminders">
        {{ $t('consoleReminders.settings') }}
      </SecondaryButton>
    </template>
    <template #above>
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
    </template>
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
  </ListPage>
</template>
