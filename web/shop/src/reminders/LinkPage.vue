<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useCart } from '@/cart/useCart'
import { useCartId } from '@/cart/useCartId'
import { useAction } from '@/graphql/useAction'
import { market, markets } from '@/shop/market'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { ConfirmStockNotificationMutation, RecoverCartMutation } from './documents'

// A cart opens at once. Confirming takes a click, because mail scanners open links.
const route = useRoute()
const router = useRouter()
const { refresh } = useCart()
const isCart = route.params.kind === 'cart'
const token = computed(() => route.hash.replace('#token=', ''))
const { run: recover, payload: recovered, ...recovery } = useAction(RecoverCartMutation)
const { run: confirm, payload: confirmed, ...confirmation } = useAction(ConfirmStockNotificationMutation)
const { pending, userErrors, fault } = isCart ? recovery : confirmation

async function openCart() {
  const current = await refresh()
  const { cart, isComplete } = (await recover({ token: token.value, cartId: current?.id })) ?? {}
  if (!cart) return
  if (cart.id !== current?.id) {
    if (markets.value.length > 0)
      market.value = { countryCode: cart.countryCode, currencyCode: cart.total.currencyCode }
    useCartId().value = cart.id
    await refresh()
  }
  if (isComplete) await router.replace({ name: 'cart' })
}

watch(
  token,
  () => {
    confirmed.value = undefined
    if (isCart && route.name === 'reminder') void openCart()
  },
  { immediate: true },
)
</script>

<template>
  <div class="page space-y-6 py-14 sm:py-20">
    <h1 class="text-title font-semibold text-highlighted">
      {{ $t(isCart ? 'cart.title' : 'checkout.reminders.ask') }}
    </h1>
    <p role="status" class="max-w-prose text-lg text-muted">
      <template v-if="confirmed?.accepted">{{ $t('checkout.reminders.confirmed') }}</template>
      <template v-else-if="recovered?.isComplete === false">{{ $t('checkout.reminders.incomplete') }}</template>
    </p>
    <ActionErrors :errors="userErrors" :fault="fault" domain="checkout.reminders" />
    <PlainButton v-if="confirmed || recovered?.cart === null" :to="{ name: 'home' }" size="xl">
      {{ $t('app.notFound.home') }}
    </PlainButton>
    <PlainButton
      v-else-if="isCart"
      size="xl"
      :loading="pending"
      @click="recovered ? router.replace({ name: 'cart' }) : openCart()"
    >
      {{ $t('checkout.reminders.toCart') }}
    </PlainButton>
    <PlainButton v-else size="xl" :loading="pending" @click="confirm({ token })">
      {{ $t('checkout.reminders.confirm') }}
    </PlainButton>
  </div>
</template>
