<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import DataTable from '../parts/lists/DataTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { methodOf } from './discountForm'
import type { Discount } from './discountForm'
import DiscountStatus from './DiscountStatus.vue'
import { useDiscounts } from './useDiscounts'
import { useDiscountTexts } from './useDiscountTexts'

const { can } = useSession()
const { t } = useI18n()
const { number } = useFormat()
const { titleOf, offerOf, periodOf, sumsOf } = useDiscountTexts()
const { filters, paging, retype } = useFilters('q')
const { discounts, next, error, fetching, refresh } = useDiscounts(() => ({
  after: paging.after,
  search: filters.value.q || null,
}))

const columns = computed(() => [
  { id: 'title', header: t('consoleDiscounts.discount'), class: 'w-full min-w-40 whitespace-normal' },
  { id: 'status', header: t('consoleDiscounts.status') },
  { id: 'method', header: t('consoleDiscounts.fields.method'), class: 'max-md:hidden' },
  { id: 'period', header: t('consoleDiscounts.sections.dates'), class: 'max-xl:hidden' },
  { id: 'used', header: t('consoleDiscounts.used'), numeric: true },
  { id: 'revenue', header: t('consoleDiscounts.revenue'), numeric: true, class: 'max-sm:hidden' },
])
const empty = computed(() => {
  const state = filters.value.q ? 'noMatch' : 'empty'
  return { title: t(`consoleDiscounts.${state}.title`), text: t(`consoleDiscounts.${state}.text`) }
})

const detailOf = (row: Discount) => [row.name, offerOf(row)].filter((text) => text && text !== titleOf(row)).join(' · ')
const usageOf = ({ usageCount, usageLimit }: Discount) =>
  number(usageCount) + (usageLimit ? ` / ${number(usageLimit)}` : '')
</script>

<template>
  <PageHead :title="$t('consoleDiscounts.title')" :text="$t('consoleDiscounts.lead')">
    <UButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-price-list-new' }" color="neutral" variant="outline">
      {{ $t('consolePriceLists.new.sale.title') }}
    </UButton>
    <UButton v-if="can('DISCOUNTS_WRITE')" :to="{ name: 'console-discount-new' }" icon="i-lucide-plus">
      {{ $t('consoleDiscounts.new') }}
    </UButton>
  </PageHead>
  <SearchBox
    :model-value="filters.q"
    :label="$t('consoleDiscounts.search')"
    class="mb-5 max-w-lg"
    @update:model-value="retype({ q: $event })"
  />
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <template v-else>
    <DataTable
      :rows="discounts"
      :columns="columns"
      :label="$t('consoleDiscounts.title')"
      :row-key="(discount: Discount) => discount.id"
      :fetching="fetching"
      :empty="empty"
    >
      <template #title="{ row }">
        <RouterLink
          :to="{ name: 'console-discount', params: { id: row.id } }"
          class="font-medium wrap-anywhere text-highlighted after:absolute after:inset-0 hover:underline"
        >
          {{ titleOf(row) }}
        </RouterLink>
        <p class="wrap-anywhere text-muted">{{ detailOf(row) }}</p>
      </template>
      <template #status="{ row }"><DiscountStatus :status="row.status" /></template>
      <template #method="{ row }">{{ $t(`consoleDiscounts.methods.${methodOf(row)}`) }}</template>
      <template #period="{ row }">
        <span class="text-muted">{{ periodOf(row) }}</span>
      </template>
      <template #used="{ row }">{{ usageOf(row) }}</template>
      <template #revenue="{ row }">{{ sumsOf(row.revenue) }}</template>
    </DataTable>
    <PageTurner :paging="paging" :next="next" />
  </template>
</template>
