<script setup lang="ts">
import { useMediaQuery } from '@vueuse/core'
import { computed, onMounted, watch, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import { usePageTitle } from '@/app/usePageTitle'
import CartEmpty from '@/cart/CartEmpty.vue'
import CartReplaced from '@/cart/CartReplaced.vue'
import CartUnmerged from '@/cart/CartUnmerged.vue'
import { isOver, useCart } from '@/cart/useCart'
import { usePageLinks } from '@/pages/usePageLinks'
import FaultNotice from '@/ui/FaultNotice.vue'
import AddressStep from './AddressStep.vue'
import BlockingCodes from './BlockingCodes.vue'
import CheckoutSteps from './CheckoutSteps.vue'
import CheckoutSummary from './CheckoutSummary.vue'
import PaymentStep from './PaymentStep.vue'
import ReviewStep from './ReviewStep.vue'
import ShippingChoice from './ShippingChoice.vue'
import TermsNotice from './TermsNotice.vue'
import UnpaidOrders from './UnpaidOrders.vue'
import { useCheckout } from './useCheckout'
import { usePaymentMethods } from './usePaymentMethods'

const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const { error, fetching, refresh, joinHidden, unmerged } = useCart()
// A login on the way here may have left the guest's items behind.
onMounted(joinHidden)
const checkout = useCheckout()
const { cart, entered, step, open, goTo, placeOrder, resume, pending, isUnconfirmed, isUnderWay, userErrors, fault } = checkout
const { reach, isReachKnown, chosenCountry, charges, prices, codes, blocking, taxKind, termsFault, refreshTerms } = checkout
const { methodId, options, chosen, hasChoice, isUnavailable } = checkout.shipping

const isOrdered = computed(() => userErrors.value.some(isOver))
const hasCart = computed(() => (cart.value?.itemCount ?? 0) > 0)

const { pages, error: pagesFault, refresh: refreshPages } = usePageLinks()
watch(userErrors, (errors) => void (errors.some(({ code }) => code === 'TERMS_CHANGED') && refreshPages()))

function order() {
  if (isUnconfirmed.value) resume()
  else if (pages.value) void placeOrder(pages.value.find(({ kind }) => kind === 'TERMS')?.version)
  // Ordering waits until the terms have loaded.
  else void refreshPages()
}

const { methods, refresh: refreshMethods } = usePaymentMethods(computed(() => prices.value?.total ?? cart.value?.total))
watch(userErrors, (errors) => void (errors.some(({ code }) => code === 'PAYMENT_METHOD_UNAVAILABLE') && refreshMethods()))
// A method from an earlier order may not be offered for this one.
watchEffect(() => {
  if (step.value !== 'review' || isUnderWay.value || !charges.value || !methods.value) return
  if (methods.value.some((method) => method === entered.value.paymentMethod)) return
  entered.value.paymentMethod = methods.value.includes('none') ? 'none' : null
})

// The summary is beside every step, or on a narrow screen above the pay button.
const hasRoom = useMediaQuery('(min-width: 64rem)')
const isBeforeButton = computed(() => !hasRoom.value && step.value === 'review')

const summary = computed(() => {
  if (!cart.value || !prices.value) return undefined
  return { cart: cart.value, prices: prices.value, charges: charges.value, taxKind: taxKind.value, codes: codes.value, locked: isUnderWay.value }
})
/** A zone's only method is worth showing if it has a name, an estimate or a description. */
const shownMethod = computed(() => (hasChoice.value ? chosen.value : prices.value?.shippingMethod))

// The URL always names the step that is shown.
watchEffect(() => {
  if (route.name !== 'checkout' || route.params.step === step.value) return
  void router.replace({ name: 'checkout', params: { step: step.value } })
})
const title = computed(() => t(step.value === 'payment' && hasChoice.value ? 'checkout.delivery.title' : `checkout.${step.value}.title`))
usePageTitle(() => title.value)
</script>

<template>
  <div class="page min-h-dvh pt-8 md:pt-12">
    <template v-if="isOrdered">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('checkout.title') }}</h1>
      <CartReplaced class="mt-8" />
    </template>
    <FaultNotice v-else-if="error && !cart" :fault="error" @retry="refresh" />
    <FaultNotice v-else-if="termsFault && !isReachKnown && !isUnderWay" :fault="termsFault" @retry="refreshTerms" />
    <div v-else-if="((fetching && !cart) || !isReachKnown) && !isUnderWay" class="max-w-xl space-y-6" aria-hidden="true">
      <USkeleton class="h-10 w-2/3" />
      <USkeleton v-for="index in 4" :key="index" class="h-12 w-full" />
    </div>
    <template v-else-if="!hasCart && !isUnderWay">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('checkout.title') }}</h1>
      <UnpaidOrders class="mt-8" />
      <CartEmpty class="mt-8" />
    </template>

    <div v-else class="grid gap-x-20 gap-y-12 lg:grid-cols-[1fr_22rem]">
      <div class="max-w-xl min-w-0">
        <CartUnmerged v-if="unmerged && !isUnderWay" v-bind="unmerged" class="mb-8" />
        <CheckoutSteps :step="step" :open="isUnderWay ? [] : open" />
        <h1 :key="step" class="mt-8 text-title font-semibold text-highlighted">{{ title }}</h1>
        <AddressStep
          v-if="step === 'address'"
          v-model="entered.address"
          v-model:billing="entered.billing"
          v-model:country="chosenCountry"
          :reach="reach"
          :errors="userErrors"
          @done="goTo('payment')"
        />
        <PaymentStep
          v-else-if="step === 'payment'"
          v-model="entered.paymentMethod"
          :methods="methods"
          :errors="userErrors"
          :blocked="isUnavailable"
          @done="goTo('review')"
        >
          <template v-if="hasChoice" #default>
            <ShippingChoice v-model="methodId" :options="options" :unavailable="isUnavailable" />
          </template>
        </PaymentStep>
        <ReviewStep
          v-else
          :entered="entered"
          :cart="cart"
          :total="pages && charges?.total"
          :shipping-method="shownMethod"
          :has-shipping-choice="hasChoice"
          :shipping-unavailable="isUnavailable"
          :code-blocks="blocking.length > 0"
          :pending="pending"
          :unconfirmed="isUnconfirmed"
          :errors="userErrors"
          :fault="fault ?? termsFault ?? (pages ? undefined : pagesFault)"
          @order="order"
        >
          <CheckoutSummary v-if="summary && isBeforeButton" v-bind="summary" class="mt-8" />
          <TermsNotice v-if="pages" :pages="pages" />
          <BlockingCodes v-if="cart && blocking.length > 0 && !isUnderWay" :cart-id="cart.id" :codes="blocking" class="mt-6" />
        </ReviewStep>
      </div>
      <CheckoutSummary v-if="summary && !isBeforeButton" v-bind="summary" />
    </div>
  </div>
</template>
