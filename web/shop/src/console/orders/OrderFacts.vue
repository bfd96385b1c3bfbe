<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { addBundle } from '@/app/i18n'
import AddressLines from '@/checkout/AddressLines.vue'
import ShippingMethodText from '@/checkout/ShippingMethodText.vue'
import { ordersTexts } from '@/orders/texts'
import { useSession } from '@/account/useSession'
import OrderNotes from '../afterSale/OrderNotes.vue'
import MetadataSection from '../metadata/MetadataSection.vue'
import ActList from '../parts/ActList.vue'
import CopyId from '../parts/CopyId.vue'
import DetailList from '../parts/DetailList.vue'
import SectionHead from '../parts/SectionHead.vue'
import { useTimes } from '../parts/useTimes'
import { isShippable } from './outcomes'
import { useFailures } from './useFailures'
import type { ConsoleOrder, ConsoleSaga } from './useOrders'

const props = defineProps<{
  order: ConsoleOrder
  saga: ConsoleSaga | null
  acts: ConsoleSaga['acts']
}>()
const emit = defineEmits<{ tried: [] }>()

/** The storefront's dialog, which needs the storefront's translations. */
const AddressDialog = defineAsyncComponent(async () => {
  await addBundle(ordersTexts)
  return import('@/orders/AddressDialog.vue')
})

const { can } = useSession()
const { full } = useTimes()
const { nameOf, detailOf } = useFailures()

const isCorrecting = ref(false)
/** Labels printed before this time have the wrong address. */
const correctedAt = computed(() => props.order.timeline.findLast(({ event }) => event === 'AddressCorrected')?.at)
</script>

<template>
  <div class="space-y-8">
    <section v-if="order.failureCode" class="border-l-2 border-warning py-1 pl-4 text-sm">
      <h2 class="font-semibold text-highlighted">{{ $t('consoleOrders.why') }}</h2>
      <p class="mt-1 text-toned">{{ nameOf(order.failureCode) }}</p>
      <p v-if="detailOf(order)" lang="en" class="mt-1 text-muted">{{ detailOf(order) }}</p>
      <code class="mt-1 block text-xs text-muted">{{ order.failureCode }}</code>
    </section>
    <section v-if="saga && saga.owed.length > 0" class="border-l-2 border-error py-1 pl-4 text-sm">
      <h2 class="font-semibold text-highlighted">{{ $t('consoleOrders.pendingCompensation') }}</h2>
      <p class="mt-1 text-toned">{{ saga.owed.map((step) => $t(`consoleOrders.compensation.${step}`)).join(', ') }}</p>
      <p class="mt-1 text-muted">{{ $t('consoleOrders.askedTimes', saga.asked) }}</p>
    </section>
    <section v-if="order.customerNote">
      <SectionHead :title="$t('consoleOrders.customerNote')" />
      <p class="text-sm wrap-anywhere whitespace-pre-line text-toned">{{ order.customerNote }}</p>
    </section>
    <section>
      <SectionHead :title="$t('consoleOrders.customer')" />
      <RouterLink
        v-if="order.customer"
        :to="{ name: 'console-customer', params: { id: order.customer.id } }"
        class="text-sm font-medium text-primary hover:underline"
      >
        {{ order.customer.email }}
      </RouterLink>
      <p v-else-if="can('CUSTOMERS_READ')" class="text-sm text-muted">{{ $t('consoleOrders.customerGone') }}</p>
      <p v-if="order.newsletterConsentAt" class="text-sm text-muted">
        {{ $t('consoleOrders.newsletterConsent', { at: full(order.newsletterConsentAt) }) }}
      </p>
      <template v-if="order.shippingAddress">
        <AddressLines :address="order.shippingAddress" class="mt-2 text-sm text-toned" />
        <p v-if="order.shippingAddress.phone" class="text-sm text-toned">{{ order.shippingAddress.phone }}</p>
        <template v-if="order.billingAddress">
          <h3 class="mt-3 text-sm text-muted">{{ $t('consoleOrders.billingAddress') }}</h3>
          <AddressLines :address="order.billingAddress" class="text-sm text-toned" />
        </template>
        <UButton
          v-if="(order.cancellable || isShippable(order)) && can('ORDERS_WRITE')"
          color="neutral"
          variant="outline"
          size="sm"
          class="mt-3"
          @click="isCorrecting = true"
        >
          {{ $t('consoleOrders.correctAddress') }}
        </UButton>
        <AddressDialog
          v-if="isCorrecting"
          v-model:open="isCorrecting"
          :order-id="order.id"
          :address="order.shippingAddress"
          :billing-address="order.billingAddress"
          @tried="emit('tried')"
        />
      </template>
    </section>
    <RouterLink v-if="order.termsVersion" :to="`/terms/${order.termsVersion}`" class="block text-sm font-medium text-primary hover:underline">
      {{ $t('consolePages.acceptedTerms') }}
    </RouterLink>
    <section v-if="order.shippingMethod">
      <SectionHead :title="$t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend')" />
      <ShippingMethodText :method="order.shippingMethod" class="text-sm text-toned" />
    </section>
    <OrderNotes :order="order" @tried="emit('tried')" />
    <MetadataSection :id="order.id" owner="order" />
    <section>
      <SectionHead :title="$t('consoleOrders.ids')" />
      <DetailList>
        <dt>{{ $t('consoleOrders.order') }}</dt>
        <dd><CopyId :id="order.id" :label="$t('consoleOrders.order')" /></dd>
        <dt>{{ $t('consoleOrders.correlation') }}</dt>
        <dd><CopyId :id="order.correlationId" :label="$t('consoleOrders.correlation')" /></dd>
        <template v-if="saga">
          <dt>{{ $t('consoleOrders.saga') }}</dt>
          <dd><CopyId :id="saga.id" :label="$t('consoleOrders.saga')" /></dd>
        </template>
      </DetailList>
    </section>
    <section>
      <SectionHead :title="$t('consoleOrders.times')" />
      <DetailList>
        <dt>{{ $t('consoleOrders.placed') }}</dt>
        <dd>{{ full(order.createdAt) }}</dd>
        <template v-if="correctedAt">
          <dt>{{ $t('consoleOrders.addressCorrected') }}</dt>
          <dd>{{ full(correctedAt) }}</dd>
        </template>
        <template v-if="order.shippedAt">
          <dt>{{ $t(order.shippingMethod?.pickup ? 'consoleOrders.pickupStatus.SHIPPED' : 'consoleOrders.shipped') }}</dt>
          <dd>{{ full(order.shippedAt) }}</dd>
        </template>
        <template v-if="order.deliveredAt">
          <dt>{{ $t(order.shippingMethod?.pickup ? 'consoleOrders.pickupStatus.DELIVERED' : 'consoleOrders.delivered') }}</dt>
          <dd>{{ full(order.deliveredAt) }}</dd>
        </template>
        <template v-if="saga?.expiresAt">
          <dt>{{ $t('consoleOrders.deadline') }}</dt>
          <dd>{{ full(saga.expiresAt) }}</dd>
        </template>
      </DetailList>
    </section>
    <section v-if="acts.length > 0">
      <SectionHead :title="$t('consoleMessages.audit.title')" />
      <ActList :acts="acts" />
    </section>
  </div>
</template>
