<script setup lang="ts">
import { computed, onMounted, useId, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useSession } from '@/account/useSession'
import CartEmpty from '@/cart/CartEmpty.vue'
import CartReplaced from '@/cart/CartReplaced.vue'
import CartUnmerged from '@/cart/CartUnmerged.vue'
import { isOver, useCart } from '@/cart/useCart'
import { track } from '@/tracking/track'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import CheckoutForm from './CheckoutForm.vue'
import CheckoutSummary from './CheckoutSummary.vue'
import DiscountCodes from './codes/DiscountCodes.vue'
import OrderButton from './ordering/OrderButton.vue'
import SummaryToggle from './SummaryToggle.vue'
import UnpaidOrders from './payment/UnpaidOrders.vue'
import { useCheckout } from './useCheckout'

const { t } = useI18n()
const router = useRouter()
const { money } = useFormat()
const { error, fetching, refresh, joinHidden, unmerged } = useCart()
// A login on the way here may have left the guest's items behind.
onMounted(joinHidden)
const checkout = useCheckout()
const {
  cart,
  isUnderWay,
  errors,
  isReachKnown,
  charges,
  prices,
  codes,
  giftCards,
  split,
  payment,
  taxKind,
  quoteFault,
  refreshQuote,
} = checkout
const formId = useId()

const summary = computed(
  () =>
    cart.value &&
    prices.value && {
      cart: cart.value,
      prices: prices.value,
      busy: charges.value === undefined,
      taxKind: taxKind.value,
    },
)

const codeField = computed(() => {
  const label = payment.options.value?.giftCards ? t('checkout.giftCards.label') : undefined
  return { codes: codes.value, giftCards, label, disabled: isUnderWay.value }
})

watch(
  () => cart.value?.id,
  (id) => id && track((events) => events.reached('begin_checkout', id)),
  { immediate: true },
)

// After a logout, the form must not show its data to the next visitor.
watch(useSession().user, (now, before) => void (before && before.id !== now?.id && router.replace({ name: 'cart' })))
</script>

<template>
  <div class="checkout page pt-6 md:pt-10">
    <div class="mx-auto max-w-xl lg:max-w-5xl">
      <h1 class="mb-4 text-heading font-semibold text-highlighted lg:mb-8">{{ $t('checkout.title') }}</h1>
      <CartReplaced v-if="errors.some(isOver)" />
      <FaultNotice v-else-if="error && !cart" :fault="error" @retry="refresh" />
      <FaultNotice v-else-if="quoteFault && !isReachKnown && !isUnderWay" :fault="quoteFault" @retry="refreshQuote" />
      <div
        v-else-if="(cart?.itemCount ? !isReachKnown : fetching && !cart) && !isUnderWay"
        class="max-w-xl space-y-6"
        aria-hidden="true"
      >
        <USkeleton v-for="index in 5" :key="index" class="h-12 w-full" />
      </div>
      <template v-else-if="!cart?.itemCount && !isUnderWay">
        <UnpaidOrders class="mb-8" />
        <CartEmpty />
      </template>

      <div v-else class="grid items-start gap-x-16 gap-y-10 lg:grid-cols-[1fr_24rem]">
        <div class="min-w-0">
          <CartUnmerged v-if="unmerged && !isUnderWay" v-bind="unmerged" class="mb-8" />
          <SummaryToggle v-if="summary" :total="charges && charges.total" class="mb-8 lg:hidden">
            <CheckoutSummary v-bind="summary" :split="split" class="pb-4" />
          </SummaryToggle>
          <CheckoutForm :id="formId" :checkout="checkout" />
        </div>
        <!-- The law requires the whole summary directly before the order button, on every screen size. -->
        <section :aria-label="$t('checkout.summary')" class="min-w-0 lg:sticky lg:top-8">
          <template v-if="summary">
            <h2 class="mb-4 text-xl font-semibold text-highlighted">{{ $t('checkout.summary') }}</h2>
            <CheckoutSummary v-bind="summary" :split="split">
              <DiscountCodes
                folded
                :cart-id="summary.cart.id"
                v-bind="codeField"
                class="mt-5 border-t border-default pt-4"
              />
            </CheckoutSummary>
          </template>
          <p role="status" class="sr-only">
            {{ charges ? $t('checkout.charges.announcement', { total: money(charges.total) }) : '' }}
          </p>
          <OrderButton :checkout="checkout" :form-id="formId" />
        </section>
      </div>
    </div>
  </div>
</template>
