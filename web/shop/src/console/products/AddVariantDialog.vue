<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import OptionValueFields from './OptionValueFields.vue'
import { formOf, problemsOf, statusOf, toVariantInput } from './productForm'
import type { Product, ProductForm } from './productForm'
import QuantityField from './QuantityField.vue'
import StatusSelect from './StatusSelect.vue'
import { useCreateVariant } from './useCreateVariant'
import { placeErrors, stateOf, useProductRules } from './useProductRules'
import VariantFields from './VariantFields.vue'
import VariantImageField from './VariantImageField.vue'
import { proposedSku } from './variants'

/** Adds a variant, starting from the price, weight and stock policy of `product`. */
const props = defineProps<{ product: Product }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const translate = useProductRules()
const { create, pending, userErrors, fault } = useCreateVariant()
const errors = computed(() => placeErrors(userErrors.value, 'variant'))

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

async function add() {
  const input = toVariantInput(props.product.group.id, form.value, quantity.value)
  if (!(await create(input, form.value, proposal.value))) return
  toast.add({ title: t('consoleProducts.variants.added'), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <UModal
    open
    :title="$t('consoleProducts.variants.add')"
    :description="product.group.name"
    :ui="{ content: 'max-w-2xl', wrapper: 'pr-8' }"
    @update:open="emit('close')"
  >
    <template #body>
      <FieldForm
        :state="stateOf(form)"
        domain="console"
        :errors="errors.atFields"
        :rules="() => translate(problemsOf(form))"
        @submit="add"
      >
        <OptionValueFields v-model="form.options" :group="product.group" />
        <StatusSelect v-model="form.status" />
        <VariantImageField v-model="form.imageUrl" :gallery="product.group.images" />
        <VariantFields v-model:form="form" :unstocked="quantity === 0" :proposed-sku="proposal">
          <template #quantity><QuantityField v-if="form.stockPolicy !== 'UNTRACKED'" v-model="quantity" /></template>
        </VariantFields>
        <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
        <div class="flex justify-end gap-2">
          <UButton color="neutral" variant="ghost" @click="emit('close')">{{ $t('console.cancel') }}</UButton>
          <UButton type="submit" :loading="pending">{{ $t('consoleProducts.variants.add') }}</UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
