<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import DataTable from '../parts/lists/DataTable.vue'
import TimeText from '../parts/time/TimeText.vue'
import { MAX_REFUNDS_DUE, useRefundsDue } from './useRefundsDue'

/** Orders whose bank transfer staff must send back, in full or in part. */
const { t } = useI18n()
const { payments, error, fetching, retry } = useRefundsDue()
const rows = computed(() => payments.value ?? [])

const columns = computed(() => [
  { id: 'order', header: t('consoleOrders.order'), class: 'w-full' },
  { id: 'amount', header: t('consoleOrders.refundsDue.amount'), numeric: true },
  { id: 'placed', header: t('consoleOrders.refundsDue.placed'), numeric: true },
])
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <template v-else>
    <p class="mb-3 max-w-prose text-sm text-muted">
      {{ $t('consoleOrders.refundsDue.lead', { max: MAX_REFUNDS_DUE }) }}
    </p>
    <DataTable
      :rows="rows"
      :columns="columns"
      :label="$t('consoleOverview.tasks.refunds')"
      :row-key="(payment: (typeof rows)[number]) => payment.id"
      :fetching="fetching"
      :empty="{ title: $t('consoleOrders.refundsDue.none') }"
    >
      <template #order="{ row }">
        <RouterLink
          :to="{ name: 'console-order', params: { id: row.orderId } }"
          class="font-mono text-[0.8125rem] font-medium text-highlighted after:absolute after:inset-0 hover:underline"
        >
          {{ row.orderNumber ?? $t('consoleOrders.order') }}
        </RouterLink>
      </template>
      <template #amount="{ row }"><MoneyText v-if="row.refundDue" :value="row.refundDue" /></template>
      <template #placed="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
    </DataTable>
  </template>
</template>
