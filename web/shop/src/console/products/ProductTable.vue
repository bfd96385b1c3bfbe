<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useLacks } from '../parts/access/useLacks'
import DataTable from '../parts/lists/DataTable.vue'
import RowLink from '../parts/lists/RowLink.vue'
import { statusOf } from './productForm'
import StatusTag from './StatusTag.vue'
import StockFigure from './StockFigure.vue'
import type { ProductRow } from './useProducts'

/** One row per product. `selected` holds group ids. */
defineProps<{ products: readonly ProductRow[]; fetching: boolean; sorting: string }>()
const emit = defineEmits<{ sort: [sorting: string] }>()
const selected = defineModel<readonly string[]>('selected', { required: true })

const isReadOnly = useLacks('CATALOGUE_WRITE')
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()

const columns = computed(() => [
  {
    id: 'select',
    header: t('consoleProducts.bulk.selection'),
    hideHeader: true,
    class: 'w-0',
    hidden: isReadOnly.value,
  },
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
</script>

<template>
  <DataTable
    v-model:selected="selected"
    :rows="products"
    :columns="columns"
    :label="$t('console.products')"
    :row-key="(product: ProductRow) => product.group.id"
    :fetching="fetching"
    :sorting="sorting"
    :selection="{
      all: $t('consoleProducts.bulk.selectAll'),
      one: ({ group }) => $t('consoleProducts.bulk.select', { name: group.name }),
    }"
    :empty="{ title: $t('consoleProducts.none'), text: $t('consoleProducts.noneText') }"
    @sort="emit('sort', $event)"
  >
    <template #image="{ row }"><ProductImage :src="row.imageUrl" class="size-10 min-w-10 rounded" /></template>
    <template #name="{ row }">
      <RowLink
        :to="{ name: 'console-product', params: { id: row.id } }"
        :lang="catalogLanguage"
        class="whitespace-normal"
      >
        {{ row.group.name }}
      </RowLink>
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
