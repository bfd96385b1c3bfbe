<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import SalePrice from '@/catalog/SalePrice.vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import QuantityStepper from '@/ui/QuantityStepper.vue'
import { isBackordered, loweredPrice, variantUnits, warningsOf } from './lineWarnings'
import QuantityRuleText from './QuantityRuleText.vue'
import { withSurcharges } from './surcharges'
import type { Cart, CartLine } from './useCart'

/** A cart line: product, quantity, price, and changes since it was added. */
const props = defineProps<{ cart: Cart; line: CartLine; quantity: number; busy: boolean }>()
defineEmits<{ choose: [quantity: number]; remove: []; takePrice: [] }>()

const warnings = computed(() => warningsOf(props.line, props.cart))
const lowered = computed(() => loweredPrice(props.line, props.cart))
const regular = computed(() => {
  const price = props.line.product?.compareAtPrice
  return props.cart.hasListPrices && price?.currencyCode === props.line.unitPrice.currencyCode
    ? withSurcharges(price, props.line.metadata)
    : null
})
/** Distinguishes the controls of one variant's lines. */
const label = computed(() => {
  const { line, cart } = props
  const details = variantUnits(line, cart.items) > line.quantity ? line.metadata.map(({ text }) => text) : []
  return [line.name, ...details].join(', ')
})
/** Several lines of a variant meet its minimum and step together. */
const rule = computed(() => {
  const own = props.line.product?.quantityRule
  const others = variantUnits(props.line, props.cart.items) - props.line.quantity
  return others > 0 ? { max: own?.max && own.max - others } : own
})
const isSettled = computed(() => props.quantity === props.line.quantity)
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <li class="grid grid-cols-[5rem_1fr] gap-x-4 py-5 sm:grid-cols-[6rem_1fr] sm:gap-x-6">
    <ProductImage
      :src="line.product?.imageUrl"
      class="w-full self-start rounded-md"
      :class="{ 'opacity-55 grayscale': line.product && !line.product.inStock }"
    />

    <div class="flex min-w-0 flex-col">
      <div class="flex items-baseline justify-between gap-4">
        <RouterLink
          v-if="line.product"
          :to="`/products/${line.product.id}`"
          :lang="catalogLanguage"
          class="font-medium text-highlighted underline-offset-4 [overflow-wrap:anywhere] hover:underline"
        >
          {{ line.name }}
        </RouterLink>
        <p v-else :lang="catalogLanguage" class="font-medium text-muted [overflow-wrap:anywhere]">{{ line.name }}</p>
        <MoneyText
          :value="line.lineTotal"
          class="font-medium text-highlighted transition-opacity"
          :class="{ 'opacity-40': !isSettled }"
        />
      </div>
      <LineDetails :line="{ ...line.product, ...line }" explained class="mt-0.5" />
      <p class="mt-0.5 text-sm text-muted">
        {{ $t('cart.each') }}
        <SalePrice :price="line.unitPrice" :compare-at-price="regular" />
      </p>
      <p v-if="lowered" class="mt-0.5 text-sm text-muted">
        {{ $t('cart.lowered') }}
        <MoneyText :value="lowered" />
      </p>
      <p v-if="isBackordered(line, cart.items)" class="mt-0.5 text-sm text-muted">
        {{ $t('catalog.stock.backorder') }}
      </p>

      <ul v-if="warnings.length > 0" class="mt-2 space-y-1 text-sm text-warning">
        <li v-for="warning in warnings" :key="warning.kind" class="flex flex-wrap items-center gap-x-3">
          <template v-if="warning.kind === 'gone'">{{ $t('cart.warning.gone') }}</template>
          <template v-else-if="warning.kind === 'inputs'">{{ $t('cart.warning.inputs') }}</template>
          <template v-else-if="warning.kind === 'soldOut'">{{ $t('cart.warning.soldOut') }}</template>
          <QuantityRuleText v-else-if="warning.kind === 'quantity'" :rule="warning.rule" />
          <template v-else-if="warning.kind === 'shared'">
            {{ $t('cart.warning.shared', { n: warning.available }) }}
          </template>
          <template v-else-if="warning.kind === 'short'">
            {{ $t('cart.warning.short', { n: warning.available }) }}
            <UButton
              color="neutral"
              variant="outline"
              size="sm"
              :disabled="busy"
              @click="$emit('choose', warning.available)"
            >
              {{ $t('cart.warning.takeFewer', { n: warning.available }) }}
            </UButton>
          </template>
          <template v-else>
            <span>
              {{ $t('cart.warning.price') }}
              <MoneyText :value="warning.now" />
            </span>
            <UButton color="neutral" variant="outline" size="sm" :disabled="busy" @click="$emit('takePrice')">
              {{ $t('cart.warning.takePrice') }}
            </UButton>
          </template>
        </li>
      </ul>

      <div class="mt-auto flex flex-wrap items-center justify-between gap-x-4 gap-y-2 pt-3">
        <QuantityStepper
          v-if="line.product"
          :label="$t('cart.quantityOf', { name: label })"
          :model-value="quantity"
          :rule="rule"
          size="md"
          @update:model-value="$emit('choose', $event)"
        />
        <UButton
          color="neutral"
          variant="link"
          class="-mr-2.5 ml-auto py-2"
          :disabled="busy"
          :aria-label="$t('cart.removeOf', { name: label })"
          @click="$emit('remove')"
        >
          {{ $t('cart.remove') }}
        </UButton>
      </div>
    </div>
  </li>
</template>
