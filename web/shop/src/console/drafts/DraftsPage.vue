<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import MoneyText from '@/ui/MoneyText.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import { useList } from '../parts/lists/useList'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { DraftsQuery } from './documents'
import DraftStatusTag from './DraftStatusTag.vue'

const EVERY_MS = 10_000

const { t } = useI18n()
const { paging } = useFilters()
const variables = () => ({ after: paging.after })
const list = useList(usePolledQuery({ query: DraftsQuery, variables }, EVERY_MS), (data) => data.draftOrders)

const columns = computed(() => [
  { id: 'customer', header: t('consoleCustomers.customer'), class: 'w-full whitespace-normal wrap-anywhere' },
  { id: 'status', header: t('consoleDrafts.status') },
  { id: 'updated', header: t('consoleDrafts.updated'), class: 'max-sm:hidden' },
  { id: 'total', header: t('cart.total'), numeric: true },
])
</script>

<template>
  <ListPage
    :title="$t('consoleDrafts.title')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consoleDrafts.none'), text: $t('consoleDrafts.noneText') }"
  >
    <template #buttons>
      <UButton :to="{ name: 'console-draft-new' }" icon="i-lucide-plus">{{ $t('consoleDrafts.create') }}</UButton>
    </template>
    <template #customer="{ row }">
      <RowLink :to="{ name: 'console-draft', params: { id: row.id } }">
        {{ row.shippingAddress.fullName }}
      </RowLink>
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
  </ListPage>
</template>
