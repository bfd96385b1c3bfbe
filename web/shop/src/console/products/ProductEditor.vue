<script setup lang="ts">
import { computed, h, nextTick, ref, useTemplateRef, watch, watchEffect } from 'vue'
import type { Component } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import NamedText from '@/catalog/NamedText.vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import BundleSection from './bundle/BundleSection.vue'
import ConflictNotice from './ConflictNotice.vue'
import CustomFieldsSection from './CustomFieldsSection.vue'
import FilesSection from './files/FilesSection.vue'
import FormSection from './FormSection.vue'
import InputsSection from './inputs/InputsSection.vue'
import LocationSelect from './LocationSelect.vue'
import MetadataPart from './MetadataPart.vue'
import NewVariants from './NewVariants.vue'
import OptionFields from './OptionFields.vue'
import OptionValueFields from './OptionValueFields.vue'
import PriceFields from './PriceFields.vue'
import PriceHistory from './PriceHistory.vue'
import ProductFields from './ProductFields.vue'
import { GIFT_CARD_TAX_CLASS, isBundle, problemsOf } from './productForm'
import type { Product, Scope } from './productForm'
import QuantityField from './QuantityField.vue'
import StatusSelect from './StatusSelect.vue'
import StockFields from './StockFields.vue'
import StockPanel from './StockPanel.vue'
import SwatchFields from './SwatchFields.vue'
import { useFormParts } from './useFormParts'
import { useNewProduct } from './useNewProduct'
import { useProductEditor } from './useProductEditor'
import { stateOf, useProductRules } from './useProductRules'
import { useProductReload } from './useProducts'
import { useVariantCells } from './useVariantCells'
import VariantCell from './VariantCell.vue'
import VariantImageField from './VariantImageField.vue'

/** The form of a new product, a saved product or one variant. Give it a new key when the scope changes. */
const props = defineProps<{ product?: Product; scope: Scope }>()
const emit = defineEmits<{ saved: []; changed: []; dirty: [isDirty: boolean] }>()
const { t } = useI18n()
const { can } = useSession()
const router = useRouter()
const toast = useToast()
const translate = useProductRules()
const reload = useProductReload()

const first = props.product
const existing =
  first &&
  useProductEditor(
    () => props.product ?? first,
    props.scope,
    () => reload((props.product ?? first).id),
  )
const fresh = useNewProduct()
const { options, variants, quantity, created } = fresh
const { form, errors, fault, changeCount: fieldCount } = existing ?? fresh
const cells = useVariantCells(first?.group.id, () => (props.scope === 'group' ? undefined : form.value.stockPolicy))
const parts = useFormParts(cells.part)
const changeCount = computed(() =>
  parts.changed.value.reduce((sum, part) => sum + part.changeCount(), fieldCount.value),
)
const hasContents = ref(false)
const bundle = computed(() => hasContents.value || Boolean(props.product && isBundle(props.product)))
const isGiftCard = computed(
  () => (props.scope === 'group' ? props.product : form.value)?.taxClass === GIFT_CARD_TAX_CLASS,
)
const isReadOnly = computed(() => !can('CATALOGUE_WRITE'))
/** A retry does not send the variants of a new product again. */
const isLocked = computed(() => !props.product && (pending.value || created.value !== null))
const layout: Component | string = props.scope === 'variant' ? 'div' : ProductFields
const pending = ref(false)
const hasFailed = ref(false)
const root = useTemplateRef('root')

const unsaved = computed(() => [
  ...(fieldCount.value > 0 && (existing || fresh.isUnfinished.value) ? [t('consoleProducts.form.details')] : []),
  ...parts.changed.value.map(({ title }) => t(title)),
])

function rules() {
  parts.attempts.value++
  const invalid = parts.changed.value.filter((part) => part.isInvalid?.())
  const problems = existing ? problemsOf(form.value, existing.original.value) : fresh.problems()
  return [...translate(problems), ...invalid.map(({ title }) => ({ name: title, message: t(title) }))]
}

async function save() {
  const product = props.product
  if (!existing || !product) return fresh.save(parts.changed.value.length > 0 ? parts.save : undefined)
  const saveParts = () => parts.save({ groupId: product.group.id, ids: [product.id] })
  return existing.save(parts.changed.value.length > 0 ? () => saveParts().finally(cells.reload) : undefined)
}

async function submit() {
  if (pending.value) return
  ;[pending.value, hasFailed.value] = [true, false]
  hasFailed.value = !(await save().finally(() => (pending.value = false)))
  parts.attempts.value = hasFailed.value ? parts.attempts.value + 1 : 0
  await nextTick()
  if (hasFailed.value) return root.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
  const name = form.value.name.trim()
  const title = existing ? t('consoleProducts.saved') : () => h(NamedText, { message: 'consoleProducts.created', name })
  toast.add({ title, icon: 'i-lucide-check' })
  emit('saved')
  if (created.value && root.value) await router.replace({ name: 'console-product', params: { id: created.value.id } })
}

function discard() {
  if (!existing) return router.push({ name: 'console-products' })
  hasFailed.value = false
  existing.discard()
  parts.discard()
}

function refresh() {
  cells.reload()
  emit('changed')
}

// A bundle has no stock of its own, so changes to it could be neither seen nor saved.
watch(bundle, () => {
  if (!bundle.value || props.scope === 'group') return
  form.value.stockPolicy = existing?.original.value.stockPolicy ?? 'TRACKED'
  quantity.value = 0
  cells.part.discard()
})
watchEffect(() => emit('dirty', changeCount.value > 0 || pending.value))
useLeaveWarning(() => changeCount.value > 0 && (!created.value || hasFailed.value || pending.value))
</script>

<template>
  <div ref="root" class="min-w-0 **:scroll-mb-28">
    <FieldForm
      :state="stateOf({ ...form, ...fresh.rowState.value })"
      domain="console"
      :errors="errors.atFields"
      :rules="rules"
      @submit="submit"
    >
      <component
        :is="layout"
        v-bind="
          scope === 'variant'
            ? { class: 'space-y-5' }
            : { form, saved: existing?.original.value, plainText: product?.description }
        "
      >
        <ReadOnlyUnless v-if="product && scope === 'variant'" permission="CATALOGUE_WRITE">
          <div class="space-y-5">
            <OptionValueFields v-model="form.options" :group="product.group" />
            <StatusSelect v-model="form.status" />
            <VariantImageField v-model="form.imageUrl" :gallery="product.group.images" />
          </div>
        </ReadOnlyUnless>
        <fieldset v-if="scope !== 'group'" :disabled="isReadOnly || isLocked" class="min-w-0">
          <PriceFields v-model:form="form" :bundle="bundle" />
        </fieldset>
        <FaultNotice v-if="cells.error.value" :fault="cells.error.value" @retry="cells.reload" />
        <slot name="variants" :cells="cells" :form="form" :refresh="refresh" />
        <FormSection v-if="!product && !bundle" :title="$t('consoleProducts.variants.title')">
          <fieldset :disabled="isLocked" class="min-w-0"><OptionFields v-model="options" /></fieldset>
          <NewVariants v-if="variants.length > 0" :variants="variants" />
        </FormSection>
        <fieldset
          v-if="scope !== 'group' && options.length === 0 && !isGiftCard && (bundle || !isReadOnly)"
          :disabled="isReadOnly"
          class="min-w-0"
        >
          <BundleSection :id="product?.id" :form="form" @filled="hasContents = $event" />
        </fieldset>
        <StockFields
          v-if="scope !== 'group'"
          v-model:form="form"
          :disabled="isReadOnly || isLocked"
          :bundle="bundle"
          :for-several="options.length > 0"
          :unstocked="!product && !bundle && fresh.isUnstocked.value"
          :proposed-sku="product ? undefined : fresh.proposal.value"
          :threshold="product?.lowStockThreshold"
        >
          <template #quantity>
            <template v-if="product">
              <LocationSelect :cells="cells" />
              <VariantCell
                :id="product.id"
                :cells="cells"
                column="stock"
                :label="$t('consoleProducts.stock.quantity')"
              />
            </template>
            <QuantityField v-else-if="options.length === 0" v-model="quantity" />
          </template>
          <template v-if="product && product.stockPolicy !== 'UNTRACKED' && !bundle" #history>
            <UModal :title="$t('consoleProducts.form.stock')" :description="product.name" @after:leave="cells.reload">
              <QuietButton size="sm" icon="i-lucide-history">{{ $t('consoleProducts.form.stock') }}</QuietButton>
              <template #body><StockPanel :id="product.id" /></template>
            </UModal>
          </template>
        </StockFields>
        <div>
          <FilesSection
            v-if="scope !== 'group'"
            :id="product?.id ?? created?.id"
            :for-several="options.length > 0"
            :shipped="form.requiresShipping"
            :sold-out="product && !product.inStock && !bundle && form.stockPolicy === 'TRACKED'"
            @untrack="form.stockPolicy = 'UNTRACKED'"
          />
          <fieldset :disabled="isReadOnly" class="min-w-0">
            <template v-if="scope !== 'variant'">
              <SwatchFields v-model="form.swatches" :options="product?.group.options ?? options" />
              <InputsSection
                :id="product?.id"
                v-model:final-sale="form.finalSale"
                :currency="form.currencyCode || (product?.price.currencyCode ?? '')"
                :gift-card="isGiftCard"
              />
            </template>
            <MetadataPart v-if="product && scope !== 'group'" :id="product.id" />
            <CustomFieldsSection v-else :group-id="product?.group.id ?? created?.groupId" />
          </fieldset>
          <PriceHistory v-if="product && scope !== 'group'" :product="product" />
        </div>
        <slot :refresh="refresh" />
      </component>
      <ConflictNotice
        v-if="product && existing?.isConflict.value"
        :id="product.id"
        :scope="scope"
        :form="form"
        :original="existing.original.value"
        @adopt="existing.adopt"
      />
      <div
        v-if="can('CATALOGUE_WRITE')"
        class="space-y-3 border-t border-default bg-default py-3"
        :class="
          (!product || changeCount > 0) && ['sticky z-10', scope === 'variant' ? '-bottom-4 sm:-bottom-6' : 'bottom-0']
        "
      >
        <p v-if="hasFailed && (created || parts.changed.value.length > 0)" role="alert" class="text-sm text-error">
          {{ created ? $t('consoleProducts.form.exists') : '' }}
          {{ unsaved.length > 0 ? $t('consoleProducts.form.notSaved', { names: unsaved.join(', ') }) : '' }}
        </p>
        <ActionErrors
          domain="console"
          :errors="[...errors.general, ...cells.userErrors.value]"
          :fault="fault ?? cells.fault.value"
        />
        <SaveBar
          :change-count="product ? changeCount : 1"
          :pending="pending"
          :unsaved-text="product ? undefined : $t('consoleProducts.form.unsaved')"
          @discard="discard"
        />
      </div>
    </FieldForm>
  </div>
</template>
