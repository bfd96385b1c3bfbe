<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { accountTexts } from '@/account/texts'
import { useSession } from '@/account/useSession'
import { addBundle } from '@/app/i18n'
import { usePageTitle } from '@/app/usePageTitle'
import ShippingMethodText from '@/checkout/shipping/ShippingMethodText.vue'
import { useShop } from '@/shop/useShop'
import OrderFields from '@/fields/OrderFields.vue'
import { track } from '@/tracking/track'
import { OrderReviews } from '@/reviews/parts'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { hasAfterSale } from './afterSale'
import BankTransfer from './BankTransfer.vue'
import { declineMessageOf } from './declineMessage'
import { hasDownloads, isFinal } from './downloads'
import HostedPayment from './HostedPayment.vue'
import OrderAgain from './OrderAgain.vue'
import OrderAddresses from './OrderAddresses.vue'
import OrderContact from './OrderContact.vue'
import OrderItems from './OrderItems.vue'
import OrderLegalLinks from './OrderLegalLinks.vue'
import OrderNextStep from './OrderNextStep.vue'
import OrderPayments from './OrderPayments.vue'
import OrderStages from './OrderStages.vue'
import OrderSteps from './OrderSteps.vue'
import OrderTimeline from './OrderTimeline.vue'
import OrderTracking from './OrderTracking.vue'
import PaymentReturnText from './PaymentReturnText.vue'
import { hasBalanceDue, isForward, isMoving, outcomeOf, outcomeText, partialState } from './progress'
import { useOrder } from './useOrder'

const AddressDialog = defineAsyncComponent(() => import('./AddressDialog.vue'))
const BalanceDue = defineAsyncComponent(() => import('./BalanceDue.vue'))
const CancelDialog = defineAsyncComponent(() => import('./CancelDialog.vue'))
const OrderAfterSale = defineAsyncComponent(() => import('./OrderAfterSale.vue'))
const OrderDownloads = defineAsyncComponent(() => import('./OrderDownloads.vue'))
const KeepAccountOffer = defineAsyncComponent(async () => {
  await addBundle(accountTexts)
  return import('@/account/KeepAccountOffer.vue')
})

const { t } = useI18n()
const route = useRoute()
const { shop } = useShop()
const { dateTime, money } = useFormat()
const { order, isInCart, error, fetching, read, isCutOff, cancellation, returnText, isChecking } = useOrder(() =>
  String(route.params.id),
)

const outcome = computed(() => order.value && outcomeOf(order.value))
const isHosted = computed(
  () => order.value?.paymentMethodKind === 'HOSTED' && isForward(order.value.status) && !order.value.paymentProcessing,
)
const isRedirecting = ref(false)
const headline = computed(() => {
  if (isChecking.value) return 'checking'
  return isHosted.value && isRedirecting.value ? 'redirecting' : outcome.value
})
// Gift cards and downloads can be used at once, so only staff can take them back.
const isCancellable = computed(() => {
  const now = order.value
  return now?.cancellable && (isForward(now.status) || !now.items.some((item) => item.giftCard || isFinal(now, item)))
})
/** Fixed on load, so that the offer stays in place to show its confirmation. */
const isGuest = useSession().user.value?.isGuest
const isCancelling = ref(false)
const isCorrecting = ref(false)

// A shopper is not here when a transfer or a delayed payment arrives, so those count at once.
const boughtId = computed(() => {
  const now = order.value
  return (
    now &&
    (['CONFIRMED', 'SHIPPED', 'DELIVERED'].includes(now.status) || now.bankTransfer || now.paymentProcessing) &&
    now.id
  )
})
watch(boughtId, (id) => id && track((events) => events.purchased(id)), { immediate: true })

usePageTitle(() => (headline.value ? t(`orders.outcome.${headline.value}.title`) : undefined))
</script>

<template>
  <div class="page min-h-dvh pt-10 md:pt-14">
    <p class="min-h-6 text-muted">
      {{ order ? $t('orders.heading', { id: order.number, at: dateTime(order.createdAt) }) : '' }}
    </p>
    <!-- Always rendered: a new live region would not be announced, and a new heading would lose the focus. -->
    <div role="status">
      <h1 class="mt-2 text-title font-semibold text-highlighted">
        {{ headline ? $t(`orders.outcome.${headline}.title`) : $t('orders.one') }}
      </h1>
      <p v-if="headline" class="mt-3 max-w-prose text-lg text-muted">{{ $t(outcomeText(headline, order)) }}</p>
      <p v-if="order?.amountHeld" class="mt-3 max-w-prose">
        {{ $t('orders.held', { amount: money(order.amountHeld) }) }}
      </p>
      <p v-if="order && declineMessageOf(order)" class="mt-3 max-w-prose wrap-anywhere whitespace-pre-line">
        {{ declineMessageOf(order) }}
      </p>
    </div>

    <template v-if="order && outcome">
      <OrderTracking :order="order" />
      <OrderNextStep v-if="isInCart" :outcome="outcome" :payments="order.payments" class="mt-6" />
      <OrderDownloads
        v-if="hasDownloads(order) && headline !== 'redirecting'"
        :order="order"
        class="mt-8"
        @changed="read"
      />
      <HostedPayment
        v-if="isHosted && !isChecking"
        :key="order.id"
        :order="order"
        :return-text="returnText"
        class="mt-6"
        @redirecting="isRedirecting = $event"
        @cancel="isCancelling = true"
      />
      <BalanceDue
        v-if="hasBalanceDue(order) && !isChecking"
        :order="order"
        :return-text="returnText"
        class="mt-8"
        @refused="read"
      />
      <BankTransfer v-if="order.bankTransfer" :transfer="order.bankTransfer" class="mt-10" />

      <OrderStages
        v-if="shop.demo && !order.awaitingPayment"
        :order="order"
        :started-at="order.createdAt"
        class="mt-10"
      />
      <OrderSteps v-else :order="order" class="mt-10" />
      <p v-if="isCutOff" role="status" class="mt-4 flex items-center gap-2 text-sm text-warning">
        <UIcon name="i-lucide-wifi-off" class="size-4 shrink-0" />
        {{ $t('orders.cutOff') }}
      </p>

      <div class="mt-14 grid gap-x-16 gap-y-12 lg:grid-cols-[1fr_20rem]">
        <div class="min-w-0 space-y-8">
          <OrderItems :order="order" />
          <OrderReviews v-if="shop.reviews.enabled" :order="order" />
          <OrderAfterSale v-if="hasAfterSale(order)" :order="order" @changed="read" />
          <KeepAccountOffer v-if="isGuest && !isHosted" />
        </div>
        <div class="space-y-8">
          <OrderContact :order-id="order.id" />
          <section v-if="order.shippingMethod">
            <h2 class="text-sm text-muted">
              {{ $t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend') }}
            </h2>
            <ShippingMethodText :method="order.shippingMethod" class="mt-1" />
          </section>
          <section v-if="order.shippingAddress">
            <OrderAddresses
              :shipping="order.shippingAddress"
              :billing="order.billingAddress"
              :ships="order.requiresShipping"
            />
            <UButton
              v-if="order.cancellable || partialState(order)"
              color="neutral"
              variant="outline"
              class="mt-3"
              @click="isCorrecting = true"
            >
              {{ $t('orders.address.open') }}
            </UButton>
            <AddressDialog
              v-if="isCorrecting"
              v-model:open="isCorrecting"
              :order-id="order.id"
              :address="order.shippingAddress"
              :digital="!order.requiresShipping && !order.billingAddress"
              :billing-address="order.billingAddress"
              :invoiced="Boolean(order.invoices?.length)"
              @tried="read"
            />
          </section>
          <section v-if="order.customerNote">
            <h2 class="text-sm text-muted">{{ $t('checkout.note') }}</h2>
            <p class="mt-1 wrap-anywhere whitespace-pre-line">{{ order.customerNote }}</p>
          </section>
          <OrderFields :fields="order.fields" />
          <OrderLegalLinks :order="order" />
          <section v-if="order.payments?.length !== 0">
            <h2 class="text-sm text-muted">{{ $t('orders.paymentTitle') }}</h2>
            <OrderPayments :payments="order.payments" :order-refunds="order.refunds" class="mt-1" />
          </section>
          <OrderAgain v-if="!isMoving(order.status) && isInCart === false" :key="order.id" :order="order" />
          <UButton
            v-if="isCancellable && !isHosted"
            color="neutral"
            variant="outline"
            size="lg"
            @click="isCancelling = true"
          >
            {{ $t('orders.cancel.open') }}
          </UButton>
        </div>
      </div>
      <OrderTimeline v-if="shop.demo" :timeline="order.timeline" class="mt-12" />
      <CancelDialog v-if="isCancelling" v-model:open="isCancelling" :order-id="order.id" :cancellation="cancellation" />
    </template>

    <FaultNotice v-else-if="error" :fault="error" class="mt-8" @retry="read" />
    <div v-else-if="fetching" class="mt-8 space-y-6" aria-hidden="true">
      <USkeleton class="h-6 w-1/2" />
      <USkeleton class="h-20 w-full" />
      <USkeleton class="h-40 w-full" />
    </div>
    <div v-else class="mt-6">
      <PaymentReturnText v-if="route.query.payment" />
      <p v-else class="max-w-prose text-muted">{{ $t('orders.unknown') }}</p>
      <UButton :to="{ name: 'orders' }" size="lg" class="mt-6">{{ $t('orders.toList') }}</UButton>
    </div>
  </div>
</template>
