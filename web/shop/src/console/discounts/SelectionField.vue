<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import CategoryPicker from '../products/CategoryPicker.vue'
import ProductSearch from '../products/ProductSearch.vue'
import { MAX_SELECTED } from './discountForm'
import type { Selection } from './discountForm'
import { useProductNames } from './useProductNames'

/** Chooses products and categories. `allText` says what choosing none means. */
const props = defineProps<{ name: string; label: string; allText: string }>()
const selection = defineModel<Selection>({ required: true })
const { t } = useI18n()
const groupNames = useProductNames('productGroup', () => selection.value.productGroupIds)
// Single variants can be added only through the API.
const variantNames = useProductNames('product', () => selection.value.productIds)

const scopes = computed(() => [
  { value: 'all', text: props.allText },
  { value: 'some', text: t('consoleDiscounts.scopes.some') },
])

const named = (ids: string[], names: { get: (id: string) => string | null | undefined }) =>
  ids.map((id) => ({
    id,
    name: names.get(id) ?? t(names.get(id) === null ? 'consoleSettings.products.deleted' : 'console.loading'),
  }))
const products = computed(() => [
  ...named(selection.value.productGroupIds, groupNames),
  ...named(selection.value.productIds, variantNames),
])

function remove(removed: string) {
  selection.value.productGroupIds = selection.value.productGroupIds.filter((id) => id !== removed)
  selection.value.productIds = selection.value.productIds.filter((id) => id !== removed)
}
</script>

<template>
  <UFormField :name="name">
    <div class="space-y-4">
      <SelectField v-model="selection.scope" :label="label" :options="scopes" large />
      <template v-if="selection.scope === 'some'">
        <ProductSearch
          :label="$t('console.products')"
          :search-label="$t('consoleDiscounts.searchProducts')"
          :chosen="products"
          :max="MAX_SELECTED"
          @add="selection.productGroupIds = [...selection.productGroupIds, $event]"
          @remove="remove"
        />
        <CategoryPicker v-model="selection.categoryIds" :label="$t('consoleDiscounts.fields.categoryIds')" />
        <p class="text-muted">{{ $t('consoleDiscounts.help.categoryIds') }}</p>
      </template>
    </div>
  </UFormField>
</template>
