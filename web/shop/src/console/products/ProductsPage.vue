<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import type { RareActions } from '../parts/buttons/rareActions'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import BulkActions from './bulk/BulkActions.vue'
import { filterOf } from './productFilter'
import ProductFilters from './ProductFilters.vue'
import ProductTable from './ProductTable.vue'
import { useProductTable } from './useProducts'

const PER_PAGE = 50
const SORTS = ['NEWEST', 'NAME', 'PRICE_ASC', 'PRICE_DESC'] as const

const { t } = useI18n()
const { can } = useSession()
const { number } = useFormat()
const { filters, paging, change } = useFilters('q', 'status', 'category', 'stock', 'sort')
const filter = computed(() => filterOf(filters.value))

const { products, total, isTotalExact, next, error, fetching, refresh } = useProductTable(() => ({
  first: PER_PAGE,
  after: paging.after,
  filter: filter.value,
  sort: SORTS.find((candidate) => candidate === filters.value.sort) ?? null,
}))
const isShopEmpty = computed(() => {
  const { q, status, category, stock } = filters.value
  return total.value === 0 && !fetching.value && !(q || status || category || stock)
})

const selected = ref<readonly string[]>([])
watch(filters, () => (selected.value = []))
const targets = computed(() => products.value.map(({ group }) => group).filter(({ id }) => selected.value.includes(id)))
const matching = computed(() =>
  total.value && total.value > targets.value.length
    ? `${number(total.value)}${isTotalExact.value ? '' : '+'}`
    : undefined,
)

const more = computed((): RareActions => [
  can('CATALOGUE_WRITE') && {
    label: t('consoleStock.grid.title'),
    icon: 'i-lucide-table',
    to: { name: 'console-bulk-edit' },
  },
  can('CATALOGUE_WRITE') && {
    label: t('consoleProducts.importAction'),
    icon: 'i-lucide-upload',
    to: { name: 'console-import' },
  },
  { label: t('consoleProducts.export'), icon: 'i-lucide-download', to: { name: 'console-import', hash: '#export' } },
])

function finish() {
  selected.value = []
  return refresh()
}
</script>

<template>
  <PageHead
    :title="$t('console.products')"
    :text="
      total === null || isShopEmpty
        ? undefined
        : $t(isTotalExact ? 'consoleProducts.count' : 'consoleProducts.countMore', { n: number(total) }, total)
    "
    :more="isShopEmpty ? undefined : more"
  >
    <template v-if="!isShopEmpty" #default>
      <UButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-product-new' }" icon="i-lucide-plus">
        {{ $t('consoleProducts.new') }}
      </UButton>
    </template>
  </PageHead>
  <section v-if="isShopEmpty" class="grid justify-items-center gap-3 rounded-md bg-muted px-6 py-16 text-center">
    <UIcon name="i-lucide-package-open" class="size-10 text-dimmed" />
    <h2 class="text-lg font-semibold text-highlighted">{{ $t('consoleProducts.empty.title') }}</h2>
    <p class="max-w-md text-toned">{{ $t('consoleProducts.empty.text') }}</p>
    <div class="mt-2 flex flex-wrap justify-center gap-2">
      <UButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-import' }" icon="i-lucide-upload">
        {{ $t('consoleProducts.empty.import') }}
      </UButton>
      <SecondaryButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-product-new' }" icon="i-lucide-plus">
        {{ $t('consoleProducts.new') }}
      </SecondaryButton>
    </div>
  </section>
  <template v-else>
    <ProductFilters />
    <p v-if="filters.stock" class="mb-3 text-sm text-muted">{{ $t('consoleProducts.stockFilter.help') }}</p>
    <ListPage :list="{ rows: products, next, error, fetching, refresh }" :paging="paging" keep-rows-on-error>
      <template #table>
        <ProductTable
          v-model:selected="selected"
          :products="products"
          :fetching="fetching"
          :sorting="filters.sort"
          @sort="change({ sort: $event })"
        />
      </template>
    </ListPage>
    <BulkActions :targets="targets" :filter="filter" :total="matching" @done="finish" />
  </template>
</template>
