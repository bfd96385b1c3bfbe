<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { CompleteWithdrawalMutation, WithdrawalsQuery } from './documents'

/** The withdrawals that shoppers sent through the form. */
const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { filters, paging, withChanges } = useFilters('status')
const status = computed(() => (filters.value.status === 'DONE' ? 'DONE' : 'OPEN'))
const variables = () => ({ status: status.value, after: paging.after }) as const
const list = useList(usePolledQuery({ query: WithdrawalsQuery, variables }, EVERY_MS), (data) => data.withdrawals)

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

const completing = shallowRef<(typeof list.rows)[number] | null>(null)
const completion = useAction(CompleteWithdrawalMutation)
</script>

<template>
  <ListPage
    :title="$t('consoleWithdrawals.title')"
    :text="$t('consoleWithdrawals.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consoleWithdrawals.empty') }"
    keep-rows-on-error
  >
    <template #above>
      <FilterTabs :tabs="tabs" :current="status" :label="$t('consoleWithdrawals.status')" class="mb-4" />
    </template>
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
      <SecondaryButton v-else-if="can('ORDERS_WRITE')" size="sm" @click="completing = row">
        {{ $t('consoleWithdrawals.complete') }}
      </SecondaryButton>
      <template v-else>{{ $t('consoleWithdrawals.OPEN') }}</template>
    </template>
  </ListPage>
  <FormDialog
    v-if="completing"
    :title="$t('consoleWithdrawals.completeOf', { number: completing.orderNumber })"
    :text="$t('consoleWithdrawals.completeText')"
    :confirm="$t('consoleWithdrawals.complete')"
    :action="completion"
    :submit="() => completing && completion.run({ id: completing.id })"
    @done="list.refresh"
    @close="completing = null"
  />
</template>
