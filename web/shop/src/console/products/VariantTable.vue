<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import SelectField from '@/ui/SelectField.vue'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import DataTable from '../parts/lists/DataTable.vue'
import LocationSelect from './LocationSelect.vue'
import type { Group } from './productForm'
import StatusTag from './StatusTag.vue'
import StockFigure from './StockFigure.vue'
import { useFormPart } from './useFormParts'
import type { VariantRow } from './useProducts'
import type { Cells } from './useVariantCells'
import VariantCell from './VariantCell.vue'
import { filterVariants, titleOf } from './variants'

/** All variants of a product, filtered and paged in the browser. */
const props = defineProps<{
  variants: readonly VariantRow[]
  options: Group['options']
  cells: Cells
  fetching: boolean
}>()
const emit = defineEmits<{ edit: [variant: VariantRow]; delete: [variant: VariantRow] }>()

const PER_PAGE = 25
const FILTERS_FROM = 8
const TURNS = [
  { step: -1, icon: 'i-lucide-chevron-left', label: 'console.previousPage' },
  { step: 1, icon: 'i-lucide-chevron-right', label: 'console.nextPage' },
]

const { can } = useSession()
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()

const search = ref('')
const chosen = reactive(new Map<string, string>())
const hasFilters = computed(() => props.variants.length >= FILTERS_FROM)
const matches = computed(() =>
  hasFilters.value ? filterVariants(props.variants, search.value, chosen) : props.variants,
)

const wantedPage = ref(0)
const lastPage = computed(() => Math.max(Math.ceil(matches.value.length / PER_PAGE) - 1, 0))
const page = computed(() => Math.min(wantedPage.value, lastPage.value))
const rows = computed(() => matches.value.slice(page.value * PER_PAGE, (page.value + 1) * PER_PAGE))
watch([search, chosen], () => (wantedPage.value = 0), { flush: 'sync' })
// After Save, the first cell with an error must be in view.
watch(useFormPart(), () => {
  const wrong = props.cells.edited.value.find((row) => row.error || props.cells.problemOf(row))?.variant.id
  if (!wrong || rows.value.some(({ id }) => id === wrong)) return
  search.value = ''
  chosen.clear()
  wantedPage.value = Math.floor(props.variants.findIndex(({ id }) => id === wrong) / PER_PAGE)
})
watch(
  () => props.options,
  (options) => {
    for (const [name, value] of chosen)
      if (!options.some((option) => option.name === name && option.values.includes(value))) chosen.delete(name)
  },
)

const choicesOf = ({ name, values }: Group['options'][number]) => [
  { value: '', text: t('consoleProducts.variants.anyValue', { name }) },
  ...values.map((value) => ({ value, text: value })),
]

const columns = computed(() => [
  { id: 'image', header: t('consoleProducts.fields.imageUrl'), hideHeader: true, class: 'w-0 max-sm:hidden' },
  { id: 'variant', header: t('consoleProducts.variants.variant'), class: 'w-full' },
  {
    id: 'stock',
    header: t(can('CATALOGUE_WRITE') ? 'consoleProducts.grid.stock' : 'consoleProducts.sections.inventory'),
    class: 'max-sm:px-1',
  },
  {
    id: 'price',
    header: `${t('consoleProducts.fields.price')} (${[...new Set(rows.value.map(({ price }) => price.currencyCode))].join(', ')})`,
    class: 'max-sm:px-1',
  },
  {
    id: 'actions',
    header: t('consoleProducts.actions'),
    hideHeader: true,
    class: 'w-0 max-sm:pl-0',
    hidden: !can('CATALOGUE_WRITE'),
  },
])
</script>

<template>
  <div class="flex flex-wrap items-end gap-3 not-empty:mb-3">
    <LocationSelect v-if="can('CATALOGUE_WRITE')" :cells="cells" />
    <UInput
      v-if="hasFilters"
      v-model="search"
      type="search"
      icon="i-lucide-search"
      class="w-full sm:w-64"
      :aria-label="$t('consoleProducts.variants.search')"
      :placeholder="$t('consoleProducts.variants.search')"
      @keydown.enter.prevent
    />
    <SelectField
      v-for="option in hasFilters ? options : []"
      :key="option.name"
      label-hidden
      class="max-w-56"
      :model-value="chosen.get(option.name) ?? ''"
      :label="option.name"
      :options="choicesOf(option)"
      @update:model-value="chosen.set(option.name, $event)"
    />
  </div>
  <DataTable
    :rows="rows"
    :columns="columns"
    :label="$t('consoleProducts.variants.title')"
    :fetching="fetching"
    :empty="{ title: $t('consoleProducts.variants.none') }"
  >
    <template #image="{ row }"><ProductImage :src="row.imageUrl" class="size-10 min-w-10 rounded" /></template>
    <template #variant="{ row }">
      <button
        type="button"
        :lang="catalogLanguage"
        class="cursor-pointer text-left font-medium whitespace-normal text-highlighted [overflow-wrap:anywhere] hover:underline"
        @click="emit('edit', row)"
      >
        {{ titleOf(row.options) || row.sku }}
      </button>
      <p class="mt-0.5 text-xs whitespace-normal text-muted [overflow-wrap:anywhere]">{{ row.sku }}</p>
      <StatusTag v-if="row.draft" status="draft" class="text-xs" />
    </template>
    <template #stock="{ row }">
      <VariantCell
        :id="row.id"
        :cells="cells"
        column="stock"
        :label="`${$t('consoleProducts.grid.stock')}: ${titleOf(row.options)}`"
        in-table
      >
        <StockFigure
          :quantity="row.stockPolicy === 'UNTRACKED' ? null : row.stockQuantity"
          :in-stock="row.inStock"
          :backordered="row.backorderedQuantity"
          :threshold="row.lowStockThreshold"
        />
      </VariantCell>
    </template>
    <template #price="{ row }">
      <VariantCell
        :id="row.id"
        :cells="cells"
        column="price"
        :label="`${$t('consoleProducts.fields.price')}: ${titleOf(row.options)}`"
        in-table
      >
        <MoneyText :value="row.price" />
      </VariantCell>
    </template>
    <template #actions="{ row }">
      <QuietButton
        v-if="variants.length > 1"
        icon="i-lucide-trash-2"
        size="sm"
        :aria-label="$t('consoleProducts.delete.of', { name: titleOf(row.options) })"
        @click="emit('delete', row)"
      />
    </template>
  </DataTable>
  <nav v-if="lastPage > 0" class="mt-3 flex items-center gap-2 text-sm" :aria-label="$t('console.pagesOfList')">
    <SecondaryButton
      v-for="{ step, icon, label } in TURNS"
      :key="step"
      size="sm"
      :icon="icon"
      :disabled="page + step < 0 || page + step > lastPage"
      :aria-label="$t(label)"
      @click="wantedPage = page + step"
    />
    <p class="text-muted" role="status">
      {{
        $t('consoleProducts.variants.range', {
          from: page * PER_PAGE + 1,
          to: page * PER_PAGE + rows.length,
          total: matches.length,
        })
      }}
    </p>
  </nav>
</template>
