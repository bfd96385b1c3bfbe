<script setup lang="ts">
import { defineAsyncComponent, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useSession } from '@/account/useSession'
import { addBundle } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'
import PriceNote from '@/catalog/PriceNote.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useBackToClose } from '@/ui/useBackToClose'
import CartEmpty from './CartEmpty.vue'
import CartLines from './CartLines.vue'
import CartReplaced from './CartReplaced.vue'
import CartUnmerged from './CartUnmerged.vue'
import { useCart } from './useCart'
import { useCartDrawer } from './useCartDrawer'

const UnpaidOrders = defineAsyncComponent(async () => {
  await addBundle(checkoutTexts)
  return import('@/checkout/payment/UnpaidOrders.vue')
})
const DrawerTotal = defineAsyncComponent(async () => {
  const [total] = await Promise.all([import('./DrawerTotal.vue'), addBundle(checkoutTexts)])
  return total
})

const { user } = useSession()
const { isOpen, freshBasis } = useCartDrawer()
const { cart, count, error, fetching, refresh, wasReplaced, unmerged } = useCart()
const isSettling = ref(false)
const isBelowMinimum = ref(false)

watch(
  isOpen,
  (open) => {
    if (!open) freshBasis.value = null
    else if (!freshBasis.value) void refresh()
  },
  { immediate: true },
)

useBackToClose(isOpen)
const route = useRoute()
watch(
  () => route.path,
  () => (isOpen.value = false),
)
</script>

<template>
  <USlideover
    v-model:open="isOpen"
    :title="$t('cart.title')"
    :description="$t('cart.count', count)"
    :ui="{ content: 'max-w-lg', body: 'pt-0 sm:pt-0', footer: 'block' }"
  >
    <template #body>
      <UnpaidOrders v-if="user" class="mt-5" @click="isOpen = false" />
      <CartReplaced v-if="wasReplaced" class="mt-5" />
      <CartUnmerged v-if="unmerged" v-bind="unmerged" class="mt-5" />
      <CartLines v-if="cart" :key="cart.id" v-model:settling="isSettling" :cart="cart" />
      <FaultNotice v-else-if="error" :fault="error" class="mt-6" @retry="refresh" />
      <div v-else-if="fetching" class="mt-6 space-y-4" aria-hidden="true">
        <USkeleton v-for="index in 2" :key="index" class="h-24 w-full" />
      </div>
      <CartEmpty v-if="count === 0 && !fetching && (cart || !error)" class="py-8" @leave="isOpen = false" />
    </template>
    <template v-if="cart && count > 0" #footer>
      <div class="min-h-8">
        <DrawerTotal :cart="cart" :settling="isSettling" @below-minimum="isBelowMinimum = $event" />
      </div>
      <PriceNote
        v-if="cart.items.some(({ product }) => !product?.giftCard)"
        :currency-code="cart.total.currencyCode"
        :tax-only="!cart.items.some(({ product }) => product?.requiresShipping)"
        class="text-right"
      />
      <div class="mt-4 grid grid-cols-2 gap-3">
        <UButton :to="{ name: 'cart' }" color="neutral" variant="outline" size="lg" block @click="isOpen = false">
          {{ $t('cart.show') }}
        </UButton>
        <UButton
          :to="{ name: 'checkout' }"
          size="lg"
          block
          :disabled="isSettling || isBelowMinimum"
          @click="isOpen = false"
        >
          {{ $t('cart.checkout') }}
        </UButton>
      </div>
    </template>
  </USlideover>
</template>
