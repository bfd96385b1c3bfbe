<script setup lang="ts">
import type { Cart } from '@/cart/useCart'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import AmountRows from './prices/AmountRows.vue'
import type { Prices } from './prices/breakdown'
import type { TaxKind } from './shipping/destinations'
import type { Split } from './codes/giftCards'
import PriceBreakdown from './prices/PriceBreakdown.vue'

/** The order summary: items, the slot, and prices for the entered address. */
defineProps<{ cart: Cart; prices: Prices; busy: boolean; taxKind: TaxKind; split?: Split }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <div>
    <ul class="space-y-4">
      <li v-for="line in cart.items" :key="line.id" class="flex items-center gap-4">
        <ProductImage :src="line.product?.imageUrl" class="size-14 shrink-0 rounded-md" />
        <div class="min-w-0 flex-1">
          <span :lang="catalogLanguage" class="block [overflow-wrap:anywhere]">{{ line.name }}</span>
          <span class="block text-sm text-muted">{{ $t('checkout.pieces', { n: line.quantity }) }}</span>
          <LineDetails :line="{ ...line.product, ...line }" explained />
        </div>
        <MoneyText :value="prices.netLines?.find(({ itemId }) => itemId === line.id)?.itemsTotal ?? line.lineTotal" />
      </li>
    </ul>
    <slot />
    <PriceBreakdown :prices="prices" :busy="busy" :expected-tax="taxKind" class="mt-5 border-t border-default pt-4" />
    <AmountRows
      v-if="split?.shares.length && prices.total"
      :deductions="
        split.shares.map(({ lastCharacters, amount }) => ({
          label: $t('checkout.giftCards.one', { lastCharacters }),
          amount,
        }))
      "
      :label="$t('checkout.giftCards.left')"
      :result="split.left"
      :busy="busy"
      class="mt-4"
    />
    <p v-if="split?.isRaised && prices.total" class="mt-2 text-sm text-muted">{{ $t('checkout.giftCards.minimum') }}</p>
  </div>
</template>
