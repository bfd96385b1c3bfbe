<script setup lang="ts">
import { watchEffect } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import { useSession } from '@/account/useSession'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import ConflictNotice from './ConflictNotice.vue'
import OptionValueFields from './OptionValueFields.vue'
import { isBundle, problemsOf } from './productForm'
import type { Product, Scope } from './productForm'
import ProductFields from './ProductFields.vue'
import SearchListing from './SearchListing.vue'
import StatusSelect from './StatusSelect.vue'
import SwatchFields from './SwatchFields.vue'
import { useProductEditor } from './useProductEditor'
import { stateOf, useProductRules } from './useProductRules'
import { useProductReload } from './useProducts'
import VariantFields from './VariantFields.vue'
import VariantImageField from './VariantImageField.vue'

/** Edits a product or one variant. Give it a new key when the scope changes. The slot precedes the search listing. */
const props = defineProps<{ product: Product; scope: Scope }>()
const emit = defineEmits<{ saved: []; dirty: [isDirty: boolean] }>()
const { t } = useI18n()
const { can } = useSession()
const toast = useToast()
const translate = useProductRules()
const reload = useProductReload()
const { form, original, changeCount, errors, isConflict, pending, fault, adopt, discard, save } = useProductEditor(
  () => props.product,
  props.scope,
  () => reload(props.product.id),
)

async function submit() {
  if (changeCount.value === 0 || !(await save())) return
  toast.add({ title: t('consoleProducts.saved'), icon: 'i-lucide-check' })
  emit('saved')
}

// A variant can become a bundle while its policy has an unsaved change, which could then be neither seen nor saved.
watchEffect(() => {
  if (isBundle(props.product)) form.value.stockPolicy = original.value.stockPolicy
})
watchEffect(() => emit('dirty', changeCount.value > 0))
onBeforeRouteLeave(() => changeCount.value === 0 || window.confirm(t('consoleProducts.leave')))
</script>

<template>
  <FieldForm
    :state="stateOf(form)"
    domain="console"
    :errors="errors.atFields"
    :rules="() => translate(problemsOf(form, original))"
    class="min-w-0 **:scroll-mb-20"
    @submit="submit"
  >
    <ReadOnlyUnless permission="CATALOGUE_WRITE">
      <div v-if="scope === 'variant'" class="space-y-5">
        <OptionValueFields v-model="form.options" :group="product.group" />
        <StatusSelect v-model="form.status" />
        <VariantImageField v-model="form.imageUrl" :gallery="product.group.images" />
        <VariantFields v-model:form="form" :bundle="isBundle(product)" />
      </div>
      <ProductFields v-else v-model:form="form" :saved="original">
        <VariantFields v-if="scope === 'simple'" v-model:form="form" :bundle="isBundle(product)" />
        <SwatchFields v-model="form.swatches" :options="product.group.options" />
      </ProductFields>
    </ReadOnlyUnless>
    <slot />
    <fieldset v-if="scope !== 'variant'" :disabled="!can('CATALOGUE_WRITE')" class="min-w-0 xl:mr-92">
      <SearchListing v-model:form="form" :description="product.description" />
    </fieldset>
    <ConflictNotice
      v-if="isConflict"
      :id="product.id"
      :scope="scope"
      :form="form"
      :original="original"
      @adopt="adopt"
    />
    <div
      v-if="can('CATALOGUE_WRITE')"
      class="space-y-3 border-t border-default bg-default py-3"
      :class="changeCount > 0 && ['sticky z-10', scope === 'variant' ? '-bottom-4 sm:-bottom-6' : 'bottom-0']"
    >
      <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
      <SaveBar :change-count="changeCount" :pending="pending" @discard="discard" />
    </div>
  </FieldForm>
</template>
