<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useSession } from '@/account/useSession'
import DataTable from '../parts/lists/DataTable.vue'
import { statusOf } from './productForm'
import StatusTag from './StatusTag.vue'
import StockFigure from './StockFigure.vue'
import type { ProductRow } from './useProducts'

/** One row per product. `selected` holds group ids. */
const props = defineProps<{ products: readonly ProductRow[]; fetching: boolean; sorting: string }>()
const emit = defineEmits<{ sort: [sorting: string] }>()
const selected = defineModel<string[]>('selected', { required: true })

const { can } = useSession()
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()

const columns = computed(() => [
  ...(can('CATALOGUE_WRITE') ? [{ id: 'select', header: t('consoleProducts.bulk.selectAll'), class: 'w-0' }] : []),
  { id: 'image', header: t('consoleProducts.fields.imageUrl'), hideHeader: true, class: 'w-0 pr-0 max-sm:hidden' },
  { id: 'name', header: t('consoleProducts.product'), class: 'w-full', sorts: ['NAME'] },
  { id: 'status', header: t('consoleProducts.fields.status'), class: 'max-md:hidden' },
  { id: 'stock', header: t('consoleProducts.sections.inventory') },
  { id: 'category', header: t('consoleProducts.category'), class: 'max-xl:hidden' },
  { id: 'brand', header: t('consoleProducts.fields.brand'), class: 'max-xl:hidden' },
  {
    id: 'price',
    header: t('consoleProducts.fields.price'),
    numeric: true,
    sorts: ['PRICE_ASC', 'PRICE_DESC'],
    descending: 'PRICE_DESC',
  },
])

const selectedCount = computed(() => props.products.filter(({ group }) => selected.value.includes(group.id)).length)

function toggle(id: string) {
  selected.value = selected.value.includes(id)
    ? selected.value.filter((other) => other !== id)
    : [...selected.value, id]
}
</script>

<template>
  <DataTable
    :rows="products"
    :columns="columns"
    :label="$t('console.products')"
    :row-key="(product: ProductRow) => product.group.id"
    :fetching="fetching"
    :sorting="sorting"
    :empty="{ title: $t('consoleProducts.none'), text: $t('consoleProducts.noneText') }"
    @sort="emit('sort', $event)"
  >
    <template #select-head>
      <span class="sr-only">{{ $t('consoleProducts.bulk.selection') }}</span>
      <UCheckbox
        :model-value="selectedCount === products.length ? true : selectedCount > 0 ? 'indeterminate' : false"
        :aria-label="$t('consoleProducts.bulk.selectAll')"
        @update:model-value="selected = $event === true ? products.map(({ group }) => group.id) : []"
      />
    </template>
    <template #select="{ row }">
      <UCheckbox
        class="relative z-10"
        :ui="{ base: 'overflow-visible relative after:absolute after:-inset-3', indicator: 'rounded-sm' }"
        :model-value="selected.includes(row.group.id)"
        :aria-label="$t('consoleProducts.bulk.select', { name: row.group.name })"
        @update:model-value="toggle(row.group.id)"
      />
    </template>
    <template #image="{ row }"><ProductImage :src="row.imageUrl" class="size-10 min-w-10 rounded" /></template>
    <template #name="{ row }">
      <RouterLink
        :to="{ name: 'console-product', params: { id: row.id } }"
        :lang="catalogLanguage"
        class="font-medium whitespace-normal text-highlighted after:absolute after:inset-0 hover:underline"
      >
        {{ row.group.name }}
      </RouterLink>
      <p class="mt-0.5 text-xs whitespace-normal text-muted [overflow-wrap:anywhere]">
        {{ row.group.variantCount > 1 ? $t('consoleProducts.variants.count', row.group.variantCount) : row.sku }}
      </p>
      <StatusTag
        v-if="row.group.draftCount > 0 || row.unlisted"
        :status="statusOf(row.group)"
        :unlisted="row.unlisted"
        class="text-xs md:hidden"
      />
    </template>
    <template #status="{ row }"><StatusTag :status="statusOf(row.group)" :unlisted="row.unlisted" /></template>
    <template #stock="{ row }">
      <StockFigure
        :quantity="row.group.stockQuantity"
        :in-stock="row.group.inStock"
        :threshold="row.group.variantCount === 1 ? row.lowStockThreshold : null"
      />
    </template>
    <template #category="{ row }">
      <span :lang="catalogLanguage" class="block max-w-36 truncate text-toned">{{ row.category?.name }}</span>
    </template>
    <template #brand="{ row }">
      <span class="block max-w-32 truncate text-toned">{{ row.brand }}</span>
    </template>
    <template #price="{ row }">
      <MoneyText :value="row.group.minPrice" />
      <span v-if="row.group.maxPrice.amount !== row.group.minPrice.amount" class="max-sm:block">
        –
        <MoneyText :value="row.group.maxPrice" />
      </span>
    </template>
  </DataTable>
</template>
