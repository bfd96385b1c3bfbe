<script setup lang="ts">
import { useWindowFocus } from '@vueuse/core'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useCart } from '@/cart/useCart'
import { useCartDrawer } from '@/cart/useCartDrawer'
import { prefetchCheckout } from '@/checkout/prefetch'
import { markets } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import PlainButton from '@/ui/PlainButton.vue'

const CartDrawer = defineAsyncComponent(() => import('@/cart/CartDrawer.vue'))
const CartMarket = defineAsyncComponent(() => import('@/markets/CartMarket'))

const route = useRoute()
const router = useRouter()
const { cart, count, refresh } = useCart()
const { isOpen } = useCartDrawer()

/** Such a cart must also move when the shop no longer has markets. */
const isForeign = computed(
  () => cart.value?.hasListPrices && cart.value.total.currencyCode !== useShop().shop.value.currency,
)

/** Stays mounted after the first opening, so that it can close with a transition. */
const isWanted = ref(false)
watch(isOpen, (open) => (isWanted.value ||= open), { immediate: true })

watch(count, (units) => units > 0 && prefetchCheckout(), { immediate: true })

// Another tab or device may have changed the cart.
const hasFocus = useWindowFocus()
watch(hasFocus, (focused) => focused && refresh())

/** The cart page needs no drawer. */
function show() {
  if (route.name === 'cart' || route.name === 'checkout') void router.push({ name: 'cart' })
  else isOpen.value = true
}
</script>

<template>
  <div class="relative flex">
    <PlainButton
      variant="ghost"
      icon="i-lucide-shopping-basket"
      :aria-label="$t('app.cart', count)"
      data-tap="cart"
      @click="show"
    />
    <span
      v-if="count > 0"
      class="pointer-events-none absolute -top-1.5 left-5 min-w-4.5 rounded-full bg-primary px-1 text-center text-[0.6875rem] leading-4.5 font-semibold text-inverted"
      aria-hidden="true"
    >
      {{ count > 99 ? '99+' : count }}
    </span>
  </div>
  <CartDrawer v-if="isWanted" />
  <CartMarket v-if="cart && (markets.length > 0 || isForeign)" />
</template>
