<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import ProductImage from '@/ui/ProductImage.vue'
import { useProductNames } from '../discounts/useProductNames'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import SortableList from '../parts/lists/SortableList.vue'
import { useCategoryTree } from '../products/useProducts'
import { useProductMatches } from './useTargets'

/** The ids of a section's products or categories in their order, and a search that adds more. */
const props = defineProps<{ of: 'products' | 'categories'; max: number; help: string }>()
const ids = defineModel<string[]>({ required: true })
const { t } = useI18n()

type Choice = { id: string; name: string; imageUrl?: string | null }

const isProducts = props.of === 'products'
const search = ref('')
const { categories, pathOf } = useCategoryTree()
const { products, fetching, error } = useProductMatches(() => (isProducts ? search.value : ''))
const productNames = useProductNames('product', () => (isProducts ? ids.value : []))

const chosen = computed({
  get: () => ids.value.map((id) => ({ id })),
  set: (items) => (ids.value = items.map(({ id }) => id)),
})
const isFull = computed(() => ids.value.length >= props.max)
const matches = computed(() => {
  const found: Choice[] = isProducts
    ? products.value
    : categories.value
        .filter(({ path }) => path.toLowerCase().includes(search.value.toLowerCase()))
        .map(({ id, path }) => ({ id, name: path }))
  return found.filter(({ id }) => !ids.value.includes(id))
})

function nameOf({ id }: { id: string }) {
  const isKnown = isProducts ? productNames.has(id) : categories.value.length > 0
  return productNames.get(id) || pathOf(id) || t(isKnown ? 'consoleStorefront.chosen.deleted' : 'console.loading')
}
</script>

<template>
  <div class="space-y-1">
    <SearchPicker
      v-slot="{ item }"
      v-model:search="search"
      :name="of"
      :label="$t(`console.${of}`)"
      :placeholder="$t(isFull ? 'consoleStorefront.chosen.full' : 'consoleStorefront.chosen.search')"
      :results="{ rows: matches, fetching, error }"
      :opens-for="(text) => !isFull && (text !== '' || (!isProducts && ids.length === 0))"
      @pick="ids = [...ids, $event.id]"
    >
      <span class="flex items-center gap-2">
        <ProductImage v-if="isProducts" :src="item.imageUrl" class="size-8 shrink-0 rounded" />
        {{ item.name }}
      </span>
    </SearchPicker>
    <SortableList v-slot="{ item }" v-model="chosen" :label="$t(`console.${of}`)" :name-of="nameOf" removable>
      <span class="min-w-0 flex-1 truncate">{{ nameOf(item) }}</span>
    </SortableList>
    <p role="status" class="text-muted">
      {{ ids.length > 0 ? $t('consoleStorefront.chosen.count', { n: ids.length, max }) : help }}
    </p>
  </div>
</template>
