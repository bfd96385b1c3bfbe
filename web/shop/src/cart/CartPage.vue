<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import PriceNote from '@/catalog/PriceNote.vue'
import { outlookOf } from '@/checkout/shipping/destinations'
import DiscountCodes from '@/checkout/codes/DiscountCodes.vue'
import MinimumNotice from '@/checkout/prices/MinimumNotice.vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import UnpaidOrders from '@/checkout/payment/UnpaidOrders.vue'
import { useCartPrices } from '@/checkout/prices/useCartPrices'
import { useDestinations } from '@/checkout/shipping/useDestinations'
import { useEntered } from '@/checkout/useEntered'
import { useGiftCards } from '@/checkout/codes/useGiftCards'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import CartEmpty from './CartEmpty.vue'
import CartLines from './CartLines.vue'
import CartReplaced from './CartReplaced.vue'
import CartUnmerged from './CartUnmerged.vue'
import { warningsOf } from './lineWarnings'
import { useCart } from './useCart'

const { cart, count, error, fetching, refresh, wasReplaced, unmerged } = useCart()
const isSettling = ref(false)
const needsALook = computed(() => cart.value?.items.some((line) => warningsOf(line, cart.value).length > 0) ?? false)

const { t } = useI18n()
const { money } = useFormat()
const { destinations } = useDestinations()
const entered = useEntered()
const giftCards = useGiftCards(cart)
const { priced, prices, belowMinimum, isBusy, error: pricesFault } = useCartPrices(cart)
const codes = computed(() => priced.value?.discountCodes ?? [])
/** An applied code that lowers no item's price is for shipping, which only the checkout can price. */
const hasShippingCode = computed(() =>
  codes.value.some(
    ({ applied, code }) => applied && !priced.value?.discounts.some((discount) => discount.code === code),
  ),
)
const { shop } = useShop()
const country = computed(() => cart.value?.countryCode ?? entered.value.address?.countryCode)
// Free shipping depends on the subtotal after discounts.
const outlook = computed(() =>
  prices.value?.total && destinations.value ? outlookOf(destinations.value, prices.value.total, country.value) : null,
)
const shippingText = computed(() => {
  const shipping = priced.value?.requiresShipping && outlook.value?.shipping
  if (!shipping) return ''
  // Abroad, the subtotal has another tax.
  if (shop.value.sameNetPrices && country.value !== shop.value.seller.countryCode) return t('checkout.outlook.extra')
  if (typeof shipping === 'string') return t(`checkout.outlook.${shipping}`)
  return hasShippingCode.value
    ? t('checkout.outlook.extra')
    : t('checkout.outlook.missing', { amount: money(shipping.missing) })
})

onMounted(refresh)
</script>

<template>
  <div class="page pt-10 md:pt-14">
    <h1 class="text-title font-semibold text-highlighted">{{ $t('cart.title') }}</h1>

    <div class="mt-8 grid gap-x-16 gap-y-10 lg:grid-cols-[1fr_22rem]">
      <div class="min-w-0">
        <UnpaidOrders class="mb-6" />
        <CartReplaced v-if="wasReplaced" class="mb-6" />
        <CartUnmerged v-if="unmerged" v-bind="unmerged" class="mb-6" />
        <CartLines
          v-if="cart"
          :key="cart.id"
          v-model:settling="isSettling"
          :cart="cart"
          class="border-t border-default"
        />
        <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
        <div v-else-if="fetching" class="space-y-6" aria-hidden="true">
          <USkeleton v-for="index in 3" :key="index" class="h-24 w-full" />
        </div>
        <CartEmpty v-if="count === 0 && !fetching && (cart || !error)" class="py-8" />
      </div>

      <aside v-if="cart && count > 0" :aria-label="$t('cart.summary')">
        <div class="lg:sticky lg:top-28">
          <p class="flex items-baseline justify-between gap-4 border-t border-default py-4 text-muted">
            <span class="shrink-0">{{ $t('cart.count', count) }}</span>
            <span class="text-right text-sm">{{ shippingText }}</span>
          </p>
          <DiscountCodes
            :key="cart.id"
            :cart-id="cart.id"
            :codes="codes"
            :gift-cards="giftCards"
            class="border-t border-default py-4"
          />
          <ActionErrors :errors="[]" :fault="pricesFault" domain="checkout" class="mb-4" />
          <PriceBreakdown
            v-if="prices"
            :prices="prices"
            :busy="isSettling || isBusy"
            :total-label="outlook?.isTaxAdded ? $t('checkout.outlook.beforeTax') : undefined"
            class="border-t border-default py-4"
          />
          <PriceNote
            v-if="cart.items.some(({ product }) => !product?.giftCard)"
            :currency-code="cart.total.currencyCode"
            tax-only
            class="-mt-3 mb-4 text-right"
          />
          <p v-if="needsALook" class="mb-4 text-sm text-warning">{{ $t('cart.needsALook') }}</p>
          <MinimumNotice :below="belowMinimum" class="mb-4" />
          <UButton :to="{ name: 'checkout' }" size="xl" block :disabled="isSettling || Boolean(belowMinimum)">
            {{ $t('cart.checkout') }}
          </UButton>
          <p class="mt-4 text-sm text-muted">{{ $t('cart.notHeld') }}</p>
        </div>
      </aside>
    </div>
  </div>
</template>
