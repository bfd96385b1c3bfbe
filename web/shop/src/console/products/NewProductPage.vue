<script setup lang="ts">
import { computed, h } from 'vue'
import { onBeforeRouteLeave, useRouter } from 'vue-router'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import NamedText from '@/catalog/NamedText.vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import PageHead from '../parts/layout/PageHead.vue'
import FormSection from './FormSection.vue'
import NewOptions from './NewOptions.vue'
import NewVariants from './NewVariants.vue'
import { changedFields, emptyForm } from './productForm'
import ProductFields from './ProductFields.vue'
import QuantityField from './QuantityField.vue'
import { useNewProduct } from './useNewProduct'
import { stateOf, useProductRules } from './useProductRules'
import VariantFields from './VariantFields.vue'

const router = useRouter()
const { t } = useI18n()
const toast = useToast()
const translate = useProductRules()
const { form, quantity, options, variants, included, problems, create, created, pending, errors, fault } =
  useNewProduct()

const state = computed(() =>
  stateOf({
    ...form.value,
    variants: included.value.length,
    ...Object.fromEntries([
      ...options.value.flatMap(({ name }, index) => [
        [`optionName${index}`, name],
        [`optionValues${index}`, options.value],
      ]),
      ...variants.value.flatMap(({ key, entry, defaultSku }) => [
        [`sku-${key}`, entry.sku || defaultSku],
        [`price-${key}`, entry.price],
        [`quantity-${key}`, entry.quantity],
      ]),
    ]),
  }),
)
const createdCount = computed(() => included.value.filter(({ entry }) => entry.isCreated).length)
const isUnstocked = computed(() =>
  options.value.length > 0 ? included.value.every(({ entry }) => !Number(entry.quantity)) : quantity.value === 0,
)

let isFinished = false

async function submit() {
  if (!(await create()) || !created.value) return
  isFinished = true
  const name = form.value.name.trim()
  toast.add({ title: () => h(NamedText, { message: 'consoleProducts.created', name }), icon: 'i-lucide-check' })
  await router.replace({ name: 'console-product', params: { id: created.value.id } })
}

onBeforeRouteLeave(
  () =>
    isFinished ||
    changedFields(form.value, emptyForm(form.value.currencyCode)).length === 0 ||
    window.confirm(t('consoleProducts.leave')),
)
</script>

<template>
  <PageHead
    :title="$t('consoleProducts.new')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  />
  <FieldForm
    :state="state"
    domain="console"
    :errors="errors.atFields"
    :rules="() => translate(problems())"
    class="**:scroll-mb-20"
    @submit="submit"
  >
    <!-- Once the first variant exists, the shared fields are saved. -->
    <fieldset :disabled="created !== null" :inert="created !== null" class="min-w-0">
      <ProductFields v-model:form="form">
        <VariantFields v-model:form="form" :for-several="options.length > 0" :unstocked="isUnstocked">
          <template #quantity>
            <QuantityField v-if="options.length === 0 && form.stockPolicy !== 'UNTRACKED'" v-model="quantity" />
          </template>
        </VariantFields>
      </ProductFields>
    </fieldset>
    <FormSection :title="$t('consoleProducts.variants.title')" class="xl:mr-92">
      <fieldset :disabled="created !== null" class="min-w-0 space-y-4"><NewOptions v-model="options" /></fieldset>
      <NewVariants v-if="variants.length > 0" :variants="variants" :form="form" />
    </FormSection>
    <div class="sticky bottom-0 z-10 space-y-3 border-t border-default bg-default py-3">
      <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
      <div class="flex flex-wrap items-center gap-x-3 gap-y-2">
        <UButton type="submit" :loading="pending">{{ $t('console.save') }}</UButton>
        <UButton :to="{ name: 'console-products' }" color="neutral" variant="ghost">{{ $t('console.cancel') }}</UButton>
        <p class="text-sm text-muted" role="status">
          {{
            createdCount > 0
              ? $t('consoleProducts.variants.progress', { done: createdCount, total: included.length })
              : ''
          }}
        </p>
      </div>
    </div>
  </FieldForm>
</template>
