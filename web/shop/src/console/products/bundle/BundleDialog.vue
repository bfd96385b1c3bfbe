<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import ProductSummary from '../../drafts/ProductSummary.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import SearchPicker from '../../parts/forms/SearchPicker.vue'
import type { Product } from '../productForm'
import BundleNotes from './BundleNotes.vue'
import { MAX_COMPONENTS, MAX_QUANTITY, withUnit } from './contents'
import type { Component } from './contents'
import { SetBundleMutation } from './documents'
import { useComponentSearch } from './useBundle'

const props = defineProps<{ product: Product; saved: readonly Component[]; ownUnits: number }>()
const action = useAction(SetBundleMutation)
const search = ref('')
const found = useComponentSearch(search)
const components = ref(props.saved.map((component) => ({ ...component })))

function confirm() {
  const items = components.value.map(({ product, quantity }) => ({ productId: product.id, quantity }))
  return action.run({ productId: props.product.id, components: items })
}
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleProducts.bundle.contents')"
    :text="$t('consoleProducts.bundle.help')"
    :confirm="$t('console.save')"
    :disabled="saved.length + components.length === 0"
    :action="action"
    :submit="confirm"
  >
    <SearchPicker
      v-if="components.length < MAX_COMPONENTS"
      v-slot="{ item }"
      v-model:search="search"
      name="components"
      :label="$t('consoleDrafts.addProduct')"
      :placeholder="$t('consoleDrafts.productHint')"
      :results="{ ...found, rows: found.rows.filter(({ id }) => id !== product.id) }"
      @pick="components = withUnit(components, $event)"
    >
      <ProductSummary :product="item" />
    </SearchPicker>
    <!-- The height leaves room for the search results. -->
    <ul class="min-h-48 divide-y divide-(--ui-border-muted)">
      <li
        v-for="(component, index) in components"
        :key="component.product.id"
        class="flex flex-wrap items-center gap-x-3 gap-y-1 py-2"
      >
        <ProductSummary :product="component.product" class="min-w-48 flex-1" />
        <UInputNumber
          :model-value="component.quantity"
          :min="1"
          :max="MAX_QUANTITY"
          :aria-label="$t('consoleAfterSale.picker.quantity', { name: component.product.name })"
          class="w-28"
          @update:model-value="component.quantity = $event || 1"
        />
        <QuietButton
          icon="i-lucide-trash-2"
          :aria-label="$t('consoleSettings.products.remove', { name: component.product.name })"
          @click="components.splice(index, 1)"
        />
      </li>
    </ul>
    <div role="status" class="space-y-3">
      <BundleNotes v-if="components.length > 0" :components="components" :tax-class="product.taxClass" />
      <p v-if="saved.length === 0 && ownUnits > 0" class="border-l-2 border-warning pl-3 text-sm">
        {{ $t('consoleProducts.bundle.dropsStock', ownUnits) }}
      </p>
      <p v-else-if="saved.length > 0 && components.length === 0" class="border-l-2 border-warning pl-3 text-sm">
        {{ $t('consoleProducts.bundle.ends') }}
      </p>
    </div>
  </FormDialog>
</template>
