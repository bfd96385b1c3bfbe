<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import CategoryTree from './CategoryTree.vue'
import { facetsOf } from './facets'
import FacetValues from './FacetValues.vue'
import type { ListState } from './listState'
import type { Category, Facets } from './useCatalog'

/** The list's filters, with the number of results for each value. */
const props = defineProps<{
  state: ListState
  categories: readonly Category[]
  /** The categories are not known yet. */
  awaiting: boolean
  facets?: Facets
}>()
const emit = defineEmits<{ change: [changes: Partial<ListState>] }>()

const { t } = useI18n()
const { number, currencySymbol } = useFormat()
const priceLabel = computed(() => {
  const code = props.facets?.currencyCode
  return code ? t('catalog.list.priceIn', { currency: currencySymbol(code) }) : t('catalog.list.price')
})

const OPEN_FACETS = 4
const valueFacets = computed(() => facetsOf(props.state, props.facets))
/** On a narrow screen the facets stand above the products, and are hidden until asked for. */
const showsFacets = ref(false)

const valueOf = (event: Event) => (event.target as HTMLInputElement).value
</script>

<template>
  <form class="space-y-5 lg:space-y-7" :aria-label="$t('catalog.list.filters')" @submit.prevent>
    <CategoryTree :state="state" :categories="categories" :awaiting="awaiting" :facets="facets" />

    <div class="flex flex-wrap items-end gap-x-5 gap-y-3 lg:block lg:space-y-4">
      <fieldset>
        <legend class="mb-1 text-sm font-medium text-default">{{ priceLabel }}</legend>
        <div class="flex items-center gap-2">
          <UInput
            :model-value="state.min"
            class="w-20"
            size="lg"
            inputmode="decimal"
            :aria-label="$t('catalog.list.minPrice')"
            :placeholder="facets?.minPrice?.amount ?? $t('catalog.list.minPrice')"
            @change="emit('change', { min: valueOf($event).replace(',', '.') })"
          />
          <UInput
            :model-value="state.max"
            class="w-20"
            size="lg"
            inputmode="decimal"
            :aria-label="$t('catalog.list.maxPrice')"
            :placeholder="facets?.maxPrice?.amount ?? $t('catalog.list.maxPrice')"
            @change="emit('change', { max: valueOf($event).replace(',', '.') })"
          />
        </div>
      </fieldset>

      <label class="flex items-center gap-2 py-2 text-sm font-medium text-default">
        <input
          type="checkbox"
          :checked="state.inStock"
          class="size-4 accent-primary"
          @change="emit('change', { inStock: ($event.target as HTMLInputElement).checked })"
        />
        {{ facets?.stockIsExact ? $t('catalog.list.inStockCount', { n: number(facets.inStock) }) : $t('catalog.list.inStock') }}
      </label>
    </div>

    <div v-if="!facets || valueFacets.length > 0">
      <UButton
        color="neutral"
        variant="outline"
        size="lg"
        block
        class="lg:hidden"
        :trailing-icon="showsFacets ? 'i-lucide-minus' : 'i-lucide-plus'"
        :aria-expanded="showsFacets"
        @click="showsFacets = !showsFacets"
      >
        {{ $t('catalog.list.moreFilters') }}
      </UButton>
      <div v-if="facets" class="max-lg:mt-3" :class="{ 'max-lg:hidden': !showsFacets }">
        <FacetValues
          v-for="(facet, index) in valueFacets"
          :key="facet.key"
          :facet="facet"
          :counted="facets.categoriesAreExact"
          :initially-open="index < OPEN_FACETS"
          @change="emit('change', $event)"
        />
      </div>
    </div>
  </form>
</template>
