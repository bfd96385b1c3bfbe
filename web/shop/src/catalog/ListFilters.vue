<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { facetsOf } from './facets'
import FacetValues from './FacetValues.vue'
import type { ListState } from './listState'
import type { Facets } from './useCatalog'

/** The list's filters, with the number of results for each value. Those that cannot narrow the exact `total` are left out. */
const props = defineProps<{ state: ListState; facets?: Facets; total?: number }>()
const emit = defineEmits<{ change: [changes: Partial<ListState>] }>()

const { t } = useI18n()
const { number, currencySymbol } = useFormat()
const priceLabel = computed(() => {
  const code = props.facets?.currencyCode
  return code ? t('catalog.list.priceIn', { currency: currencySymbol(code) }) : t('catalog.list.price')
})

const OPEN_FACETS = 4
const valueFacets = computed(() => facetsOf(props.state, props.facets, props.total))
const hasPrices = computed(() => {
  const { minPrice, maxPrice } = props.facets ?? {}
  return props.state.min || props.state.max || !props.total || minPrice?.amount !== maxPrice?.amount
})
const hasStock = computed(
  () => props.state.inStock || !props.facets?.stockIsExact || ![0, props.total].includes(props.facets.inStock),
)

/** The typed prices, which apply when their field is left. */
const prices = reactive({ min: '', max: '' })
for (const bound of ['min', 'max'] as const) {
  watch(
    () => props.state[bound],
    (price) => (prices[bound] = price),
    { immediate: true },
  )
}
</script>

<template>
  <form class="space-y-5" :aria-label="$t('catalog.list.filters')" @submit.prevent>
    <div class="space-y-4">
      <fieldset v-if="hasPrices">
        <legend class="mb-1 text-sm font-medium text-default">{{ priceLabel }}</legend>
        <div class="flex items-center gap-2">
          <input
            v-model="prices.min"
            class="plain-input py-2 lg:text-sm"
            inputmode="decimal"
            :aria-label="$t('catalog.list.minPrice')"
            :placeholder="facets?.minPrice?.amount ?? $t('catalog.list.minPrice')"
            @change="emit('change', { min: prices.min.replace(',', '.') })"
          />
          <input
            v-model="prices.max"
            class="plain-input py-2 lg:text-sm"
            inputmode="decimal"
            :aria-label="$t('catalog.list.maxPrice')"
            :placeholder="facets?.maxPrice?.amount ?? $t('catalog.list.maxPrice')"
            @change="emit('change', { max: prices.max.replace(',', '.') })"
          />
        </div>
      </fieldset>

      <label v-if="hasStock" class="flex items-center gap-2 py-2 text-sm font-medium text-default">
        <input
          type="checkbox"
          :checked="state.inStock"
          class="size-4 accent-primary"
          @change="emit('change', { inStock: ($event.target as HTMLInputElement).checked })"
        />
        {{
          facets?.stockIsExact
            ? $t('catalog.list.inStockCount', { n: number(facets.inStock) })
            : $t('catalog.list.inStock')
        }}
      </label>
    </div>

    <div v-if="facets">
      <FacetValues
        v-for="(facet, index) in valueFacets"
        :key="facet.key"
        :facet="facet"
        :counted="facets.categoriesAreExact"
        :initially-open="index < OPEN_FACETS"
        @change="emit('change', $event)"
      />
    </div>
  </form>
</template>
