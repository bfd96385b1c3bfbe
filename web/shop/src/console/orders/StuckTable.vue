<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useStuckSagas } from './useOrders'

/** Stuck orders, each with its pending compensations. */
defineProps<{ linksTo: 'console-order' | 'console-order-technical' }>()
const { t } = useI18n()
const { paging } = useFilters('status')

const PER_PAGE = 25
const list = useStuckSagas(() => ({ first: PER_PAGE, after: paging.after }))

const columns = computed(() => [
  { id: 'order', header: t('consoleOrders.order') },
  { id: 'pending', header: t('consoleOrders.pendingCompensation'), class: 'w-full' },
  { id: 'asked', header: t('consoleOrders.asked'), numeric: true, class: 'max-sm:hidden' },
  { id: 'since', header: t('consoleOrders.since'), numeric: true },
])
</script>

<template>
  <ListPage
    :list="list"
    :paging="paging"
    :columns="columns"
    :label="$t('consoleOrders.status.STUCK')"
    :empty="{ title: $t('consoleOrders.noneStuck.title'), text: $t('consoleOrders.noneStuck.text') }"
  >
    <template #order="{ row }">
      <RowLink :to="{ name: linksTo, params: { id: row.orderId } }" code>
        {{ row.orderNumber }}
      </RowLink>
    </template>
    <template #pending="{ row }">
      {{ row.owed.map((step) => $t(`consoleOrders.compensation.${step}`)).join(', ') }}
    </template>
    <template #asked="{ row }">{{ row.asked }}</template>
    <template #since="{ row }"><TimeText :at="row.updatedAt" class="text-muted" /></template>
  </ListPage>
</template>
