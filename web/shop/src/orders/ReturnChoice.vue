<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { optionLabel } from '@/catalog/variants'
import FaultNotice from '@/ui/FaultNotice.vue'
import ProductImage from '@/ui/ProductImage.vue'
import QuantityStepper from '@/ui/QuantityStepper.vue'
import SelectField from '@/ui/SelectField.vue'
import type { AfterSale } from './afterSale'
import LineDetails from './LineDetails.vue'
import { ExchangeVariantsQuery } from './returnDocuments'

/** An item in the return form. Its quantity is 0 until it is ticked, and `exchangeFor` is empty for a refund. */
const props = defineProps<{ item: AfterSale['items'][number]; name: string }>()
const quantity = defineModel<number>('quantity', { required: true })
const exchangeFor = defineModel<string>('exchangeFor', { required: true })
const { t } = useI18n()

const id = props.item.product?.id ?? ''
const { data, error, executeQuery } = useQuery({
  query: ExchangeVariantsQuery,
  variables: { id },
  pause: computed(() => quantity.value === 0 || !id || !props.item.requiresShipping),
  requestPolicy: 'network-only',
})
const exchanges = computed(() => {
  const { variants = [], options = [] } = data.value?.product?.group ?? {}
  // A phone's list has no room for the product's name.
  const titleOf = (it: (typeof variants)[number]) =>
    it.options.map(({ name, value }) => optionLabel(options, name, value)).join(' / ') || it.name
  return variants
    .filter(({ draft, inStock }) => inStock && !draft)
    .map((it) => ({
      value: it.id,
      text: t(`orders.returns.${it.id === id ? 'same' : 'other'}`, { name: titleOf(it) }),
    }))
})
</script>

<template>
  <div role="group" :aria-label="name" class="flex gap-4 py-3">
    <ProductImage :src="item.product?.imageUrl" class="size-16 shrink-0 rounded-md" />
    <div class="min-w-0 flex-1 space-y-3 wrap-anywhere">
      <UFormField :name="item.id" :help="item.finalSale ? $t('orders.returns.finalSale') : undefined">
        <UCheckbox
          :model-value="quantity > 0"
          :label="name"
          size="lg"
          @update:model-value="quantity = $event ? 1 : 0"
        />
      </UFormField>
      <LineDetails :line="{ components: item.components }" />
      <template v-if="quantity > 0">
        <QuantityStepper
          v-if="item.returnableQuantity > 1"
          v-model="quantity"
          :label="$t('orders.returns.quantity', { max: item.returnableQuantity })"
          :rule="{ max: item.returnableQuantity }"
        />
        <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
        <SelectField
          v-else-if="exchanges.length > 0"
          v-model="exchangeFor"
          :label="$t('orders.returns.outcome')"
          :options="[{ value: '', text: $t('orders.returns.refund') }, ...exchanges]"
          large
        />
      </template>
    </div>
  </div>
</template>
