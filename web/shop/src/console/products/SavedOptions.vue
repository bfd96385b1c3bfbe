<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue'
import { useSession } from '@/account/useSession'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useErrorText } from '@/ui/useErrorText'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import NewVariants from './NewVariants.vue'
import OptionFields from './OptionFields.vue'
import type { Product, ProductForm } from './productForm'
import { useFormPart } from './useFormParts'
import { useProductRules } from './useProductRules'
import type { VariantRow } from './useProducts'
import { useSavedOptions } from './useSavedOptions'

/** The options of a saved product, and the variants that Save will add. */
const props = defineProps<{ product: Product; saved: readonly VariantRow[]; form: ProductForm }>()
const { can } = useSession()
const catalogLanguage = useCatalogLanguage()
const translate = useProductRules()
const textOf = useErrorText('console')
const editor = useTemplateRef('editor')
const { part, options, variants, problems, isEditing, rowErrors, userErrors, fault } = useSavedOptions(
  () => props.product,
  () => props.saved,
  () => props.form,
)
const attempts = useFormPart(part)
const errors = computed(() =>
  Object.fromEntries([
    ...rowErrors.value.map(({ name, error }) => [name, textOf(error)]),
    ...translate(attempts.value > 0 ? problems.value : []).map(({ name, message }) => [name, message]),
  ]),
)
const addsNothing = computed(
  () => part.changeCount() + variants.value.length === 0 && options.value.some(({ values }) => values.length > 0),
)

async function edit() {
  isEditing.value = true
  await nextTick()
  editor.value?.querySelector<HTMLElement>('input[data-slot=input]')?.focus()
}
</script>

<template>
  <div v-if="isEditing || part.changeCount() > 0 || product.group.options.length === 0" ref="editor" class="space-y-3">
    <OptionFields v-model="options" :group="product.group" :errors="errors" />
    <p v-if="errors.options" role="alert" class="text-sm text-error">{{ errors.options }}</p>
    <p v-if="addsNothing" role="status" class="text-sm">{{ $t('consoleProducts.options.exist') }}</p>
    <NewVariants v-if="variants.length > 0" :variants="variants" :errors="errors" />
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </div>
  <div v-else class="flex flex-wrap items-start justify-between gap-3">
    <dl :lang="catalogLanguage" class="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1.5 text-sm wrap-anywhere">
      <template v-for="option in product.group.options" :key="option.name">
        <dt class="max-w-40 font-medium text-highlighted">{{ option.name }}</dt>
        <dd class="line-clamp-2 text-toned">{{ option.values.join(' · ') }}</dd>
      </template>
    </dl>
    <SecondaryButton v-if="can('CATALOGUE_WRITE')" size="sm" icon="i-lucide-plus" @click="edit">
      {{ $t('consoleProducts.options.edit') }}
    </SecondaryButton>
  </div>
</template>
