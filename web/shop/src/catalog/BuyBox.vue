<script setup lang="ts">
import { useElementVisibility } from '@vueuse/core'
import { computed, defineAsyncComponent, ref, useTemplateRef, watch } from 'vue'
import { useCart } from '@/cart/useCart'
import { prefetchCheckout } from '@/checkout/prefetch'
import { market } from '@/shop/market'
import ActionErrors from '@/ui/ActionErrors.vue'
import MoneyText from '@/ui/MoneyText.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { allowedQuantity } from '@/ui/quantities'
import QuantityStepper from '@/ui/QuantityStepper.vue'
import NamedText from './NamedText.vue'
import { useCatalogLanguage } from './useCatalogLanguage'
import type { Product, Variant } from './useProduct'
import { optionLabel } from './variants'

/** The quantity and the add-to-cart button, which is sticky on a phone. */
const props = defineProps<{ variant: Variant; options: Product['options']; inputs: Product['inputs'] }>()

const ProductInputs = defineAsyncComponent(() => import('./ProductInputs.vue'))
const QuantityRuleText = defineAsyncComponent(() => import('@/cart/QuantityRuleText.vue'))
const personal = useTemplateRef('personal')

const { addAll, addingProduct, addErrors, addFault } = useCart()
const catalogLanguage = useCatalogLanguage()
const quantity = ref(1)
/** Personalised items are added one by one, and meet the minimum and step together. */
const rule = computed(() =>
  props.inputs.length > 0 ? { max: props.variant.quantityRule?.max } : props.variant.quantityRule,
)
watch(rule, () => (quantity.value = allowedQuantity(quantity.value, rule.value)), { immediate: true })
/** The quantity that was just added, for the status message. */
const added = ref(0)
const isAdding = computed(() => addingProduct.value === props.variant.id)
const lacksPrice = computed(() => ![null, props.variant.price.currencyCode].includes(market.value.currencyCode))
const isForSale = computed(() => props.variant.inStock && !props.variant.draft && !lacksPrice.value)

watch(
  () => props.variant.id,
  () => (added.value = 0),
)

const place = useTemplateRef('place')
const isInView = useElementVisibility(place, { initialValue: true })

async function add() {
  const { id } = props.variant
  added.value = 0
  const metadata = await personal.value?.validate()
  if (props.inputs.length > 0 && !metadata) return
  prefetchCheckout()
  const left = await addAll([{ productId: id, quantity: quantity.value, metadata }])
  if (left.length === 0 && id === props.variant.id) added.value = quantity.value
}
</script>

<template>
  <form :aria-label="$t('catalog.product.add')" @submit.prevent="add">
    <ProductInputs v-if="inputs.length > 0" ref="personal" :inputs="inputs" :price="variant.price" />
    <div ref="place" class="flex items-stretch gap-3">
      <QuantityStepper v-model="quantity" :rule="rule" :label="$t('catalog.product.quantity')" size="xl" />
      <PlainButton
        type="submit"
        size="xl"
        class="grow"
        data-tap="add"
        :loading="isAdding"
        :disabled="!isForSale"
        icon="i-lucide-shopping-basket"
      >
        {{ variant.inStock ? $t('catalog.product.add') : $t('catalog.product.soldOut') }}
      </PlainButton>
    </div>
    <QuantityRuleText v-if="variant.quantityRule" :rule="variant.quantityRule" class="mt-2 text-muted" />

    <p role="status" class="mt-3 min-h-6 text-toned [overflow-wrap:anywhere]">
      <template v-if="added > 0">
        <UIcon name="i-lucide-check" class="mr-1 inline-block size-4 align-[-0.125em] text-success" />
        <NamedText message="catalog.product.added" :name="variant.name" :values="{ n: added }" />
      </template>
      <template v-else-if="lacksPrice">{{ $t('catalog.price.notIn', { currency: market.currencyCode }) }}</template>
    </p>
    <ActionErrors :errors="addErrors" :fault="addFault" domain="cart" class="mt-3" />

    <div
      v-if="!isInView && isForSale"
      class="buy-bar fixed inset-x-0 bottom-0 z-20 flex items-center gap-4 border-t border-default bg-default px-5 py-3 md:hidden"
    >
      <p class="min-w-0 grow">
        <span :lang="catalogLanguage" class="block truncate text-sm text-muted">
          {{ variant.options.map(({ name, value }) => optionLabel(options, name, value)).join(' / ') || variant.name }}
        </span>
        <MoneyText :value="personal?.unitPrice ?? variant.price" class="font-semibold text-highlighted" />
      </p>
      <PlainButton type="submit" size="lg" class="shrink-0" :loading="isAdding">
        {{ $t('catalog.product.add') }}
      </PlainButton>
    </div>
  </form>
</template>
