<script setup lang="ts">
import type { Cart } from '@/cart/useCart'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import type { Prices } from './breakdown'
import type { TaxKind } from './destinations'
import DiscountCodes from './DiscountCodes.vue'
import PriceBreakdown from './PriceBreakdown.vue'
import type { Charges } from './useCharges'
import type { CartCode } from './useDiscountCodes'

/** The order summary: items, and prices for the chosen address. */
defineProps<{
  cart: Cart
  prices: Prices
  charges: Charges | null | undefined
  taxKind: TaxKind
  codes: readonly CartCode[]
  locked: boolean
}>()
const catalogLanguage = useCatalogLanguage()
const { money } = useFormat()
</script>

<template>
  <aside :aria-label="$t('checkout.summary')">
    <div class="lg:sticky lg:top-28">
      <h2 class="font-semibold text-highlighted">{{ $t('checkout.summary') }}</h2>
      <ul class="mt-4 space-y-4">
        <li v-for="line in cart.items" :key="line.id" class="flex items-center gap-4">
          <ProductImage :src="line.product?.imageUrl" class="size-14 shrink-0 rounded-md" />
          <div class="min-w-0 flex-1">
            <span :lang="catalogLanguage" class="block [overflow-wrap:anywhere]">{{ line.name }}</span>
            <span class="block text-sm text-muted">{{ $t('checkout.pieces', { n: line.quantity }) }}</span>
            <MetadataList :entries="line.metadata" />
          </div>
          <MoneyText :value="line.lineTotal" />
        </li>
      </ul>
      <DiscountCodes :cart-id="cart.id" :codes="codes" :disabled="locked" class="mt-5 border-t border-default pt-4" />
      <PriceBreakdown :prices="prices" :busy="charges === undefined" :expected-tax="taxKind" class="mt-5 border-t border-default pt-4" />
      <!-- Announces the new total to screen readers when the country changes. -->
      <p role="status" class="sr-only">{{ charges ? $t('checkout.charges.announcement', { total: money(charges.total) }) : '' }}</p>
    </div>
  </aside>
</template>
