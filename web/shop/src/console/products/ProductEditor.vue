<script setup lang="ts">
import { computed, h, nextTick, ref, useTemplateRef, watchEffect } from 'vue'
import type { Component } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import NamedText from '@/catalog/NamedText.vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import MetadataSection from '../metadata/MetadataSection.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import BundleSection from './bundle/BundleSection.vue'
import ConflictNotice from './ConflictNotice.vue'
import CustomFieldsSection from './CustomFieldsSection.vue'
import FilesSection from './files/FilesSection.vue'
import FormSection from './FormSection.vue'
import InputsSection from './inputs/InputsSection.vue'
import LocationSelect from './LocationSelect.vue'
import OptionFields from './OptionFields.vue'
import NewVariants from './NewVariants.vue'
import OptionValueFields from './OptionValueFields.vue'
import PriceHistory from './PriceHistory.vue'
import ProductFields from './ProductFields.vue'
import { GIFT_CARD_TAX_CLASS, isBundle, problemsOf } from './productForm'
import type { Product, Scope } from './productForm'
import QuantityField from './QuantityField.vue'
import SearchListing from './SearchListing.vue'
import StatusSelect from './StatusSelect.vue'
import StockPanel from './StockPanel.vue'
import SwatchFields from './SwatchFields.vue'
import ThresholdField from './ThresholdField.vue'
import { useFormParts } from './useFormParts'
import { useNewProduct } from './useNewProduct'
import { useProductEditor } from './useProductEditor'
import { stateOf, useProductRules } from './useProductRules'
import { useProductReload } from './useProducts'
import { useVariantCells } from './useVariantCells'
import VariantCell from './VariantCell.vue'
import StockFields from './StockFields.vue'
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
const bundle = computed(() => Boolean(props.product && isBundle(props.product)))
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
  return existing.save(parts.changed.value.length > 0 ? saveParts : undefined)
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

// A variant can become a bundle while its policy has an unsaved change, which could then be neither seen nor saved.
watchEffect(() => {
  if (existing && bundle.value) form.value.stockPolicy = existing.original.value.stockPolicy
})
watchEffect(() => emit('dirty', changeCount.value > 0))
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
      <ReadOnlyUnless permission="CATALOGUE_WRITE">
        <component
          :is="layout"
          v-bind="scope === 'variant' ? { class: 'space-y-5' } : { form, saved: existing?.original.value }"
        >
          <template v-if="product && scope === 'variant'">
            <OptionValueFields v-model="form.options" :group="product.group" />
            <StatusSelect v-model="form.status" />
            <VariantImageField v-model="form.imageUrl" :gallery="product.group.images" />
          </template>
          <fieldset
            v-if="scope !== 'group'"
            :disabled="!product && (pending || created !== null)"
            class="min-w-0 space-y-5"
          >
            <StockFields
              v-model:form="form"
              :bundle="bundle"
              :for-several="options.length > 0"
              :unstocked="!product && fresh.isUnstocked.value"
              :proposed-sku="product ? undefined : fresh.proposal.value"
            >
              <template v-if="form.stockPolicy !== 'UNTRACKED' && !bundle" #quantity>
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
                <ThresholdField :threshold="product?.lowStockThreshold" />
              </template>
            </StockFields>
          </fieldset>
          <SwatchFields
            v-if="scope !== 'variant'"
            v-model="form.swatches"
            :options="product?.group.options ?? options"
          />
        </component>
      </ReadOnlyUnless>
      <div class="space-y-5" :class="{ 'xl:mr-92': scope !== 'variant' }">
        <FaultNotice v-if="cells.error.value" :fault="cells.error.value" @retry="cells.reload" />
        <UModal
          v-if="product && scope !== 'group' && product.stockPolicy !== 'UNTRACKED' && !bundle"
          :title="$t('consoleProducts.form.stock')"
          :description="product.name"
          @after:leave="cells.reload"
        >
          <SecondaryButton icon="i-lucide-history">
            {{ $t('consoleProducts.form.stock') }}
          </SecondaryButton>
          <template #body><StockPanel :id="product.id" /></template>
        </UModal>
        <slot :cells="cells" :refresh="refresh" />
        <FormSection v-if="!product" :title="$t('consoleProducts.variants.title')">
          <fieldset :disabled="pending || created !== null" class="min-w-0 space-y-4">
            <OptionFields v-model="options" />
          </fieldset>
          <NewVariants v-if="variants.length > 0" :variants="variants" :form="form" />
        </FormSection>
        <FilesSection
          v-if="scope !== 'group'"
          :id="product?.id ?? created?.id"
          :for-several="options.length > 0"
          :shipped="form.requiresShipping"
          :sold-out="product && !product.inStock && !bundle && form.stockPolicy === 'TRACKED'"
          @untrack="form.stockPolicy = 'UNTRACKED'"
        />
        <fieldset v-if="scope !== 'variant'" :disabled="!can('CATALOGUE_WRITE')" class="min-w-0 space-y-5">
          <InputsSection
            :id="product?.id"
            v-model:final-sale="form.finalSale"
            :currency="form.currencyCode || (product?.price.currencyCode ?? '')"
            :gift-card="(scope === 'group' ? product : form)?.taxClass === GIFT_CARD_TAX_CLASS"
          />
          <CustomFieldsSection :group-id="product?.group.id ?? created?.groupId" />
          <FormSection :title="$t('consoleProducts.safety.title')">
            <UFormField
              v-for="(most, name) in { manufacturer: 2_000, safetyInformation: 10_000 }"
              :key="name"
              :name="name"
              :label="$t(`consoleProducts.fields.${name}`)"
              :help="$t(`consoleProducts.safety.${name}`)"
            >
              <UTextarea v-model="form[name]" :rows="2" :maxrows="12" :maxlength="most" autoresize class="w-full" />
            </UFormField>
          </FormSection>
          <SearchListing v-model:form="form" :description="product?.description ?? null" />
        </fieldset>
        <template v-if="product && scope !== 'group'">
          <BundleSection :product="product" class="border-t border-default pt-5" @changed="refresh" />
          <PriceHistory :product="product" class="border-t border-default pt-5" />
          <MetadataSection :id="product.id" owner="product" class="border-t border-default pt-5" @saved="refresh" />
        </template>
      </div>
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
