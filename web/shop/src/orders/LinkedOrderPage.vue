<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, defineAsyncComponent } from 'vue'
import { useRoute } from 'vue-router'
import ShippingMethodText from '@/checkout/shipping/ShippingMethodText.vue'
import { usePolling } from '@/graphql/usePolling'
import OrderFields from '@/fields/OrderFields.vue'
import { OrderReviews } from '@/reviews/parts'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { hasAfterSale } from './afterSale'
import BankTransfer from './BankTransfer.vue'
import { LinkedOrderQuery } from './documents'
import { hasDownloads } from './downloads'
import OrderAddresses from './OrderAddresses.vue'
import OrderItems from './OrderItems.vue'
import OrderLegalLinks from './OrderLegalLinks.vue'
import OrderPayments from './OrderPayments.vue'
import OrderTracking from './OrderTracking.vue'
import { keepLinkToken } from './paymentReturn'
import PaymentReturnText from './PaymentReturnText.vue'
import { hasBalanceDue, isMoving, outcomeOf, outcomeText } from './progress'
import { usePaymentReturn } from './usePaymentReturn'

const BalanceDue = defineAsyncComponent(() => import('./BalanceDue.vue'))
const OrderAfterSale = defineAsyncComponent(() => import('./OrderAfterSale.vue'))
const OrderDownloads = defineAsyncComponent(() => import('./OrderDownloads.vue'))

/** The page behind the link in an order's emails. The token is in the fragment, which browsers never send. */
const POLL_MS = 15_000
const FAST_POLL_MS = 2_000

const route = useRoute()
const { dateTime, deadline, money } = useFormat()
const id = computed(() => String(route.params.id))
const { shop } = useShop()
const token = computed(() => new URLSearchParams(route.hash.slice(1)).get('token') ?? '')
const query = useQuery({
  query: LinkedOrderQuery,
  variables: computed(() => ({ id: id.value, token: token.value })),
  requestPolicy: 'network-only',
})
const { data, error, executeQuery } = query

const order = computed(() => data.value?.linkedOrder)
const { returnText, isChecking } = usePaymentReturn(order, token)
const outcome = computed(() => {
  if (!order.value) return null
  if (isChecking.value) return 'checking'
  return order.value.failureCode === 'EXPIRED' ? 'expired' : outcomeOf(order.value)
})
const isAboutToChange = computed(() => {
  if (!order.value || order.value.paymentProcessing) return false
  return isChecking.value || (isMoving(order.value.status) && !order.value.bankTransfer && !order.value.paymentUrl)
})
usePolling(query, () => (isAboutToChange.value ? FAST_POLL_MS : POLL_MS))

function pay(url: string) {
  keepLinkToken(id.value, token.value)
  location.assign(url)
}
</script>

<template>
  <div class="page min-h-dvh pt-10 md:pt-14">
    <p class="min-h-6 text-muted">
      {{ order ? $t('orders.heading', { id: order.number, at: dateTime(order.createdAt) }) : '' }}
    </p>
    <div role="status">
      <h1 class="mt-2 text-title font-semibold text-highlighted">
        {{ outcome ? $t(`orders.outcome.${outcome}.title`) : $t('orders.one') }}
      </h1>
      <p
        v-if="outcome === 'checking' || outcome === 'expired' || outcome === 'processing'"
        class="mt-3 max-w-prose text-lg text-muted"
      >
        {{ $t(outcomeText(outcome, order)) }}
      </p>
      <p v-if="order?.amountHeld" class="mt-3 max-w-prose">
        {{ $t('orders.held', { amount: money(order.amountHeld) }) }}
      </p>
    </div>

    <OrderTracking v-if="order" :order="order" />
    <OrderDownloads
      v-if="order && hasDownloads(order)"
      :order="order"
      :token="token"
      class="mt-8"
      @changed="executeQuery()"
    />
    <div v-if="order && outcome === 'awaitingPayment' && !order.bankTransfer" class="mt-6 max-w-prose space-y-4">
      <p v-if="returnText">{{ $t(returnText) }}</p>
      <p v-else-if="!order.paymentUrl">{{ $t('orders.hosted.unavailable') }}</p>
      <p v-if="order.paymentDueAt" class="text-muted">
        {{ $t('orders.hosted.due', { at: deadline(order.paymentDueAt) }) }}
      </p>
      <UButton v-if="order.paymentUrl" size="xl" class="pay-button" @click="pay(order.paymentUrl)">
        {{ $t('orders.link.pay', { total: money(order.balanceDue) }) }}
      </UButton>
    </div>
    <BalanceDue
      v-if="order && hasBalanceDue(order) && !isChecking"
      :order="order"
      :token="token"
      :return-text="returnText"
      class="mt-8"
      @refused="executeQuery()"
    />
    <BankTransfer v-if="order?.bankTransfer" :transfer="order.bankTransfer" class="mt-10" />
    <div v-if="order" class="mt-10 grid gap-x-16 gap-y-12 lg:grid-cols-[1fr_20rem]">
      <div class="min-w-0 space-y-8">
        <OrderReviews v-if="shop.reviews.enabled" :order="order" :token="token" />
        <OrderItems :order="order" />
        <OrderAfterSale v-if="hasAfterSale(order)" :order="order" :token="token" @changed="executeQuery()" />
      </div>
      <div class="space-y-8">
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
        </section>
        <OrderFields :fields="order.fields" />
        <OrderLegalLinks :order="order" />
        <section v-if="order.payments?.length !== 0">
          <h2 class="text-sm text-muted">{{ $t('orders.paymentTitle') }}</h2>
          <OrderPayments :payments="order.payments" :order-refunds="order.refunds" class="mt-1" />
        </section>
        <p v-if="route.query.from === 'guest-orders'" v-show="order.requiresShipping" class="text-sm text-muted">
          {{ $t('orders.guest.change') }}
        </p>
        <section v-else>
          <p v-if="order.requiresShipping" class="text-sm text-muted">{{ $t('orders.link.readOnly') }}</p>
          <UButton :to="{ name: 'order', params: { id } }" color="neutral" variant="outline" class="mt-3">
            {{ $t('orders.link.manage') }}
          </UButton>
        </section>
      </div>
    </div>
    <FaultNotice v-else-if="error" :fault="error" class="mt-8" @retry="executeQuery()" />
    <div v-else-if="data" class="mt-6">
      <PaymentReturnText v-if="route.query.payment" />
      <p v-else class="max-w-prose text-muted">{{ $t('orders.link.invalid') }}</p>
      <UButton :to="{ name: 'order', params: { id } }" size="lg" class="mt-6">{{ $t('orders.link.manage') }}</UButton>
    </div>
    <USkeleton v-else class="mt-8 h-40 w-full" aria-hidden="true" />
  </div>
</template>
