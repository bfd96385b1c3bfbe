<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import MoneyText from '@/ui/MoneyText.vue'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import TimeText from '../parts/time/TimeText.vue'
import { MAX_REFUNDS_DUE, useRefundsDue } from './useRefundsDue'

/** Orders whose bank transfer staff must send back, in full or in part. */
const { t } = useI18n()
const { payments, error, fetching, refresh } = useRefundsDue()

const columns = computed(() => [
  { id: 'order', header: t('consoleOrders.order'), class: 'w-full' },
  { id: 'amount', header: t('consoleOrders.refundsDue.amount'), numeric: true },
  { id: 'placed', header: t('consoleOrders.refundsDue.placed'), numeric: true },
])
</script>

<template>
  <p v-if="!error" class="mb-3 max-w-prose text-sm text-muted">
    {{ $t('consoleOrders.refundsDue.lead', { max: MAX_REFUNDS_DUE }) }}
  </p>
  <ListPage
    :list="{ rows: payments ?? [], error, fetching, refresh }"
    :columns="columns"
    :label="$t('consoleOverview.tasks.refunds')"
    :empty="{ title: $t('consoleOrders.refundsDue.none') }"
  >
    <template #order="{ row }">
      <RowLink :to="{ name: 'console-order', params: { id: row.orderId } }" code>
        {{ row.orderNumber ?? $t('consoleOrders.order') }}
      </RowLink>
    </template>
    <template #amount="{ row }"><MoneyText v-if="row.refundDue" :value="row.refundDue" /></template>
    <template #placed="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
  </ListPage>
</template>
