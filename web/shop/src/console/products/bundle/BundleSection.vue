<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch, watchEffect } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import ProductSummary from '../../drafts/ProductSummary.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import SearchPicker from '../../parts/forms/SearchPicker.vue'
import type { ProductForm } from '../productForm'
import { useFormPart } from '../useFormParts'
import BundleNotes from './BundleNotes.vue'
import { MAX_COMPONENTS, MAX_QUANTITY, withUnit } from './contents'
import type { Component } from './contents'
import { SetBundleMutation } from './documents'
import { useBundle, useComponentSearch } from './useBundle'

/** The contents of the variant `id` or of a new product, or the offer to make it a bundle. Changes wait for the form's Save. */
const props = defineProps<{ id?: string; form: ProductForm }>()
const emit = defineEmits<{ filled: [hasContents: boolean] }>()
const { components: stored, ownUnits, error, reload } = useBundle(() => props.id)
const { run, reset, userErrors, fault } = useAction(SetBundleMutation)
const root = useTemplateRef('root')
const search = ref('')
const found = useComponentSearch(search)

const saved = ref<readonly Component[]>([])
/** Null while nothing is edited. */
const edited = ref<Component[] | null>(null)
const components = computed(() => edited.value ?? saved.value)
watch(stored, (now) => (saved.value = now ?? saved.value), { immediate: true })
watchEffect(() => emit('filled', components.value.length > 0))

const itemsOf = (all: readonly Component[]) => all.map(({ product, quantity }) => ({ productId: product.id, quantity }))
const isChanged = () => JSON.stringify(itemsOf(components.value)) !== JSON.stringify(itemsOf(saved.value))
const lacksShipping = computed(
  () => !props.form.requiresShipping && components.value.some(({ product }) => product.requiresShipping),
)

async function start() {
  // The warning about the variant's own stock must be current.
  reload()
  edited.value = []
  await nextTick()
  root.value?.querySelector('input')?.focus()
}

useFormPart({
  title: 'consoleProducts.bundle.title',
  changeCount: () => Number(isChanged()),
  isInvalid: () => lacksShipping.value,
  async save({ ids: [productId = ''] }) {
    const sent = components.value
    if (!(await run({ productId, components: itemsOf(sent) }))) return
    saved.value = sent
    if (!isChanged()) edited.value = null
    reload()
  },
  discard() {
    edited.value = null
    reset()
  },
})
</script>

<template>
  <FaultNotice v-if="error && !stored" :fault="error" @retry="reload" />
  <section v-else-if="edited || saved.length > 0" ref="root" class="space-y-3 border-t border-default pt-5">
    <h2 class="font-semibold text-highlighted">{{ $t('consoleProducts.bundle.title') }}</h2>
    <SearchPicker
      v-if="components.length < MAX_COMPONENTS"
      v-slot="{ item }"
      v-model:search="search"
      name="components"
      :label="$t('consoleDrafts.addProduct')"
      :placeholder="$t('consoleDrafts.productHint')"
      :results="{ ...found, rows: found.rows.filter((row) => row.id !== id) }"
      @pick="edited = withUnit(components, $event)"
    >
      <ProductSummary :product="item" />
    </SearchPicker>
    <ul v-if="components.length > 0" class="divide-y divide-(--ui-border-muted)">
      <li
        v-for="({ product, quantity }, index) in components"
        :key="product.id"
        class="flex flex-wrap items-center gap-x-3 gap-y-1 py-2"
      >
        <ProductSummary :product="product" class="min-w-48 flex-1" />
        <UInputNumber
          :model-value="quantity"
          :min="1"
          :max="MAX_QUANTITY"
          :aria-label="$t('consoleAfterSale.picker.quantity', { name: product.name })"
          class="w-28"
          @update:model-value="edited = components.toSpliced(index, 1, { product, quantity: $event || 1 })"
        />
        <QuietButton
          icon="i-lucide-trash-2"
          :aria-label="$t('consoleSettings.products.remove', { name: product.name })"
          @click="edited = components.toSpliced(index, 1)"
        />
      </li>
    </ul>
    <div role="status" class="space-y-2 text-sm">
      <BundleNotes v-if="components.length > 0" :components="components" :tax-class="form.taxClass.trim() || null" />
      <p v-else-if="saved.length > 0" class="border-l-2 border-warning pl-3">{{ $t('consoleProducts.bundle.ends') }}</p>
      <p v-else class="text-muted">{{ $t('consoleProducts.bundle.text') }}</p>
      <p v-if="saved.length === 0 && ownUnits > 0 && isChanged()" class="border-l-2 border-warning pl-3">
        {{ $t('consoleProducts.bundle.dropsStock', ownUnits) }}
      </p>
      <p v-if="lacksShipping" class="text-error">{{ $t('consoleProducts.bundle.lacksShipping') }}</p>
    </div>
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </section>
  <div v-else-if="!id || stored" class="-mt-3">
    <SecondaryButton icon="i-lucide-plus" @click="start">{{ $t('consoleProducts.bundle.create') }}</SecondaryButton>
  </div>
</template>
