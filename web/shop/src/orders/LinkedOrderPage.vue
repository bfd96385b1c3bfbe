<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, defineAsyncComponent } from 'vue'
import { useRoute } from 'vue-router'
import AddressLines from '@/checkout/AddressLines.vue'
import ShippingMethodText from '@/checkout/ShippingMethodText.vue'
import { usePolling } from '@/graphql/usePolling'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { hasAfterSale, separateParcels } from './afterSale'
import BankTransfer from './BankTransfer.vue'
import { LinkedOrderQuery } from './documents'
import OrderItems from './OrderItems.vue'
import OrderLegalLinks from './OrderLegalLinks.vue'
import ParcelLink from './ParcelLink.vue'
import { outcomeOf } from './progress'

const OrderAfterSale = defineAsyncComponent(() => import('./OrderAfterSale.vue'))

/** The page behind the link in an order's emails. The token is in the fragment, which browsers never send. */
const POLL_MS = 15_000

const route = useRoute()
const { dateTime } = useFormat()
const id = computed(() => String(route.params.id))
const token = computed(() => new URLSearchParams(route.hash.slice(1)).get('token') ?? '')
const query = useQuery({
  query: LinkedOrderQuery,
  variables: computed(() => ({ id: id.value, token: token.value })),
  requestPolicy: 'network-only',
})
const { data, error, executeQuery } = query
usePolling(query, POLL_MS)

const order = computed(() => data.value?.linkedOrder)
const outcome = computed(() => order.value && (order.value.failureCode === 'EXPIRED' ? 'expired' : outcomeOf(order.value)))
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
    </div>

    <BankTransfer v-if="order?.bankTransfer" :transfer="order.bankTransfer" class="mt-10" />
    <div v-if="order" class="mt-10 grid gap-x-16 gap-y-12 lg:grid-cols-[1fr_20rem]">
      <div class="min-w-0 space-y-8">
        <OrderItems :order="order" />
        <OrderAfterSale v-if="hasAfterSale(order)" :order="order" :token="token" @changed="executeQuery()" />
      </div>
      <div class="space-y-8">
        <section v-if="order.shippingMethod">
          <h2 class="text-sm text-muted">{{ $t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend') }}</h2>
          <ShippingMethodText :method="order.shippingMethod" class="mt-1" />
        </section>
        <section v-if="order.shippingAddress">
          <h2 class="text-sm text-muted">{{ $t('checkout.address.title') }}</h2>
          <AddressLines :address="order.shippingAddress" class="mt-1" />
          <template v-if="order.billingAddress">
            <h2 class="mt-4 text-sm text-muted">{{ $t('checkout.address.billing') }}</h2>
            <AddressLines :address="order.billingAddress" class="mt-1" />
          </template>
        </section>
        <section v-if="order.tracking && separateParcels(order).length === 0">
          <h2 class="text-sm text-muted">{{ $t('orders.parcel') }}</h2>
          <ParcelLink :tracking="order.tracking" class="mt-1" />
        </section>
        <OrderLegalLinks :order="order" />
        <section>
          <p class="text-sm text-muted">{{ $t('orders.link.readOnly') }}</p>
          <UButton :to="{ name: 'order', params: { id } }" color="neutral" variant="outline" class="mt-3">
            {{ $t('orders.link.manage') }}
          </UButton>
        </section>
      </div>
    </div>
    <FaultNotice v-else-if="error" :fault="error" class="mt-8" @retry="executeQuery()" />
    <div v-else-if="data" class="mt-6">
      <p class="max-w-prose text-muted">{{ $t('orders.link.invalid') }}</p>
      <UButton :to="{ name: 'order', params: { id } }" size="lg" class="mt-6">{{ $t('orders.link.manage') }}</UButton>
    </div>
    <USkeleton v-else class="mt-8 h-40 w-full" aria-hidden="true" />
  </div>
</template>
