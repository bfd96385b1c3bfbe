<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import DataTable from '../parts/lists/DataTable.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { CompleteWithdrawalMutation, WithdrawalsQuery } from './documents'

/** The withdrawals that shoppers sent through the form. */
type Row = ResultOf<typeof WithdrawalsQuery>['withdrawals']['edges'][number]['node']

const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { filters, paging, withChanges } = useFilters('status')
const status = computed(() => (filters.value.status === 'DONE' ? 'DONE' : 'OPEN'))
const variables = computed(() => ({ status: status.value, after: paging.after }) as const)
const { data, error, fetching, refresh } = usePolledQuery({ query: WithdrawalsQuery, variables }, EVERY_MS)
const { nodes: rows, next } = usePagedList(() => data.value?.withdrawals)
const keyOf = ({ id }: Row) => id

const tabs = computed(() =>
  ['OPEN', 'DONE'].map((value) => ({
    value,
    text: t(`consoleWithdrawals.${value}`),
    to: withChanges({ status: value === 'OPEN' ? '' : value }),
  })),
)
const columns = computed(() =>
  ['sender', 'order', 'received', 'status'].map((id) => ({ id, header: t(`consoleWithdrawals.${id}`) })),
)

const completing = shallowRef<Row | null>(null)
const completion = useAction(CompleteWithdrawalMutation)
</script>

<template>
  <PageHead :title="$t('consoleWithdrawals.title')" :text="$t('consoleWithdrawals.lead')" />
  <FilterTabs :tabs="tabs" :current="status" :label="$t('consoleWithdrawals.status')" class="mb-4" />
  <FaultNotice v-if="error && rows.length === 0" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="rows"
    :columns="columns"
    :label="$t('consoleWithdrawals.title')"
    :row-key="keyOf"
    :fetching="fetching"
    :empty="{ title: $t('consoleWithdrawals.empty') }"
  >
    <template #sender="{ row }">
      <span class="block font-medium text-highlighted">{{ row.name }}</span>
      <RouterLink
        :to="{ name: 'console-find', query: { q: row.email } }"
        class="inline-block py-1 text-primary hover:underline"
      >
        {{ row.email }}
      </RouterLink>
      <span v-if="!row.emailed" class="block text-warning">{{ $t('consoleWithdrawals.notEmailed') }}</span>
    </template>
    <template #order="{ row }">
      <RouterLink
        v-if="row.orderId"
        :to="{ name: 'console-order', params: { id: row.orderId } }"
        class="font-medium text-primary hover:underline"
      >
        {{ row.orderNumber }}
      </RouterLink>
      <template v-else>
        {{ row.orderNumber }}
        <span class="block text-warning">{{ $t('consoleWithdrawals.noOrder') }}</span>
      </template>
    </template>
    <template #received="{ row }">{{ dateTime(row.receivedAt) }}</template>
    <template #status="{ row }">
      <template v-if="row.doneAt">{{ $t('consoleWithdrawals.doneAt', { at: dateTime(row.doneAt) }) }}</template>
      <UButton
        v-else-if="row.returnId && row.orderId"
        :to="{ name: 'console-order', params: { id: row.orderId } }"
        size="sm"
      >
        {{ $t('consoleWithdrawals.toReturn') }}
      </UButton>
      <UButton v-else-if="can('ORDERS_WRITE')" color="neutral" variant="outline" size="sm" @click="completing = row">
        {{ $t('consoleWithdrawals.complete') }}
      </UButton>
      <template v-else>{{ $t('consoleWithdrawals.OPEN') }}</template>
    </template>
  </DataTable>
  <PageTurner :paging="paging" :next="next" />
  <FormDialog
    v-if="completing"
    :title="$t('consoleWithdrawals.completeOf', { number: completing.orderNumber })"
    :text="$t('consoleWithdrawals.completeText')"
    :confirm="$t('consoleWithdrawals.complete')"
    :action="completion"
    :submit="() => completing && completion.run({ id: completing.id })"
    @done="refresh"
    @close="completing = null"
  />
</template>
