<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import DraftStatusTag from './DraftStatusTag.vue'
import { useDrafts } from './useDrafts'

const { t } = useI18n()
const { paging } = useFilters()
const { drafts, next, error, fetching, refresh } = useDrafts(() => paging.after)

const columns = computed(() => [
  { id: 'customer', header: t('consoleCustomers.customer'), class: 'w-full whitespace-normal wrap-anywhere' },
  { id: 'status', header: t('consoleDrafts.status') },
  { id: 'updated', header: t('consoleDrafts.updated'), class: 'max-sm:hidden' },
  { id: 'total', header: t('cart.total'), numeric: true },
])
</script>

<template>
  <PageHead :title="$t('consoleDrafts.title')">
    <UButton :to="{ name: 'console-draft-new' }" icon="i-lucide-plus">{{ $t('consoleDrafts.create') }}</UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <template v-else>
    <DataTable
      :rows="drafts"
      :columns="columns"
      :label="$t('consoleDrafts.title')"
      :row-key="(draft) => draft.id"
      :fetching="fetching"
      :empty="{ title: $t('consoleDrafts.none'), text: $t('consoleDrafts.noneText') }"
    >
      <template #customer="{ row }">
        <RouterLink
          :to="{ name: 'console-draft', params: { id: row.id } }"
          class="font-medium text-highlighted after:absolute after:inset-0 hover:underline"
        >
          {{ row.shippingAddress.fullName }}
        </RouterLink>
        <p class="text-muted">{{ row.email }}</p>
      </template>
      <template #status="{ row }">
        <DraftStatusTag :draft="row" />
        <p v-if="row.orderId">
          <RouterLink
            :to="{ name: 'console-order', params: { id: row.orderId } }"
            class="relative z-10 text-primary hover:underline"
          >
            {{ row.orderNumber }}
          </RouterLink>
        </p>
      </template>
      <template #updated="{ row }"><TimeText :at="row.updatedAt" class="text-muted" /></template>
      <template #total="{ row }"><MoneyText :value="row.total" /></template>
    </DataTable>
    <PageTurner :paging="paging" :next="next" />
  </template>
</template>
