<script setup lang="ts">
import { computed, ref } from 'vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import OptionValueFields from './OptionValueFields.vue'
import { formOf, problemsOf, statusOf, toVariantInput } from './productForm'
import type { Product, ProductForm } from './productForm'
import QuantityField from './QuantityField.vue'
import StatusSelect from './StatusSelect.vue'
import { useCreateVariant } from './useCreateVariant'
import { placeErrors, stateOf, useProductRules } from './useProductRules'
import StockFields from './StockFields.vue'
import VariantImageField from './VariantImageField.vue'
import { proposedSku } from './variants'

/** Adds a variant, starting from the price, weight and stock policy of `product`. */
const props = defineProps<{ product: Product }>()
const translate = useProductRules()
const action = useCreateVariant()
const errors = computed(() => placeErrors(action.userErrors.value, 'variant'))

const quantity = ref(0)
const form = ref<ProductForm>({
  ...formOf(props.product, 'variant'),
  name: props.product.group.name,
  status: statusOf(props.product.group) === 'draft' ? 'draft' : 'active',
  options: props.product.group.options.map(({ name }) => ({ name, value: '' })),
  sku: '',
  barcode: '',
  imageUrl: '',
})
const proposal = computed(() => proposedSku({ name: form.value.name, sku: '' }, form.value.options))

const add = () =>
  action.create(toVariantInput(props.product.group.id, form.value, quantity.value), form.value, proposal.value)
const rules = () => translate(problemsOf(form.value))
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.variants.add')"
    :text="product.group.name"
    :confirm="$t('consoleProducts.variants.add')"
    :success="$t('consoleProducts.variants.added')"
    width="2xl"
    :fields="{ state: stateOf(form), domain: 'console', errors: errors.atFields, rules }"
    :errors="errors.general"
    :action="action"
    :submit="add"
  >
    <OptionValueFields v-model="form.options" :group="product.group" />
    <StatusSelect v-model="form.status" />
    <VariantImageField v-model="form.imageUrl" :gallery="product.group.images" />
    <StockFields v-model:form="form" :unstocked="quantity === 0" :proposed-sku="proposal">
      <template #quantity><QuantityField v-if="form.stockPolicy !== 'UNTRACKED'" v-model="quantity" /></template>
    </StockFields>
  </FormDialog>
</template>
