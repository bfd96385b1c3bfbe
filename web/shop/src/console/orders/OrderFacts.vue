<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import AddressLines from '@/checkout/address/AddressLines.vue'
import ShippingMethodText from '@/checkout/shipping/ShippingMethodText.vue'
import { isZero } from '@/ui/money'
import { useSession } from '@/account/useSession'
import AppPanels from '../apps/AppPanels.vue'
import MetadataSection from '../metadata/MetadataSection.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useTimes } from '../parts/time/useTimes'
import { AddressDialog } from './addressDialog'
import OrderTags from './OrderTags.vue'
import { isShippable, lacksEmail } from './outcomes'
import { useFailures } from './useFailures'
import type { ConsoleOrder, ConsoleSaga } from './useOrders'

const props = defineProps<{ order: ConsoleOrder; saga: ConsoleSaga | null }>()
const emit = defineEmits<{ tried: [] }>()

const { can } = useSession()
const { full } = useTimes()
const { nameOf, detailOf } = useFailures()

const isCorrecting = ref(false)
const isProtected = computed(() => {
  const { items, shippingMethod, payments } = props.order
  const isShipped = items.some((item) => item.requiresShipping) && !shippingMethod?.pickup
  return isShipped && payments?.some((it) => it.method === 'paypal' && (it.processing || !isZero(it.captured.amount)))
})
</script>

<template>
  <div class="space-y-8">
    <section v-if="order.failureCode" class="border-l-2 border-warning py-1 pl-4 text-sm">
      <h2 class="font-semibold text-highlighted">{{ $t('consoleOrders.why') }}</h2>
      <p class="mt-1 text-toned">{{ nameOf(order.failureCode) }}</p>
      <p v-if="detailOf(order)" lang="en" class="mt-1 text-muted">{{ detailOf(order) }}</p>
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
    <section
      v-if="order.downloads?.length || order.items.some(({ download }) => download)"
      class="rounded-lg border border-default p-4 text-sm"
    >
      <SectionHead :title="$t('consoleOrders.downloads.title')" />
      <a
        v-for="file in order.downloads"
        :key="file.fileId"
        :href="file.url"
        class="block py-1 font-medium wrap-anywhere text-primary hover:underline"
      >
        {{ file.name }}
      </a>
      <p v-if="order.downloads?.length === 0">{{ $t('consoleOrders.downloads.none') }}</p>
      <p class="mt-1 text-muted">
        {{
          order.downloadConsentAt
            ? $t('consoleOrders.downloads.consent', { at: full(order.downloadConsentAt) })
            : $t('consoleOrders.downloads.noConsent')
        }}
      </p>
    </section>
    <section class="rounded-lg border border-default p-4">
      <SectionHead :title="$t('consoleOrders.customer')" />
      <div v-if="order.customerRecord" class="text-sm wrap-anywhere">
        <RouterLink
          :to="{ name: 'console-customer', params: { id: order.customerRecord.id } }"
          class="font-medium text-primary hover:underline"
        >
          {{ order.customerRecord.name ?? order.customerRecord.email }}
        </RouterLink>
        <p v-if="lacksEmail(order)" class="text-toned">{{ $t('consoleOrders.noEmail') }}</p>
        <p v-else-if="order.customerRecord.name" class="text-toned">{{ order.customerRecord.email }}</p>
        <p class="text-muted">{{ $t('consoleOrders.orderCount', order.customerRecord.orderCount) }}</p>
      </div>
      <p v-else-if="can('CUSTOMERS_READ')" class="text-sm text-muted">{{ $t('consoleOrders.customerGone') }}</p>
      <p v-if="order.newsletterConsentAt" class="text-sm text-muted">
        {{ $t('consoleOrders.newsletterConsent', { at: full(order.newsletterConsentAt) }) }}
      </p>
      <template v-if="order.shippingAddress">
        <h3 class="mt-3 text-sm text-muted">
          {{ $t(order.requiresShipping ? 'consoleOrders.shippingAddress' : 'consoleOrders.billingAddress') }}
        </h3>
        <AddressLines
          :address="(!order.requiresShipping && order.billingAddress) || order.shippingAddress"
          class="text-sm text-toned"
        />
        <p v-if="order.shippingAddress.phone" class="text-sm text-toned">{{ order.shippingAddress.phone }}</p>
        <template v-if="order.billingAddress && order.requiresShipping">
          <h3 class="mt-3 text-sm text-muted">{{ $t('consoleOrders.billingAddress') }}</h3>
          <AddressLines :address="order.billingAddress" class="text-sm text-toned" />
        </template>
        <SecondaryButton
          v-if="(order.cancellable || isShippable(order)) && can('ORDERS_WRITE')"
          size="sm"
          class="mt-3"
          @click="isCorrecting = true"
        >
          {{ $t('consoleOrders.correctAddress') }}
        </SecondaryButton>
        <AddressDialog
          v-if="isCorrecting"
          v-model:open="isCorrecting"
          :order-id="order.id"
          :address="order.shippingAddress"
          :digital="!order.requiresShipping && !order.billingAddress"
          :billing-address="order.billingAddress"
          :invoiced="Boolean(order.invoices?.length)"
          :warning="isProtected ? $t('consoleOrders.flags.addressWarning') : undefined"
          @tried="emit('tried')"
        />
      </template>
    </section>
    <section v-if="order.vatIdCheck" class="text-sm wrap-anywhere text-toned">
      <SectionHead :title="$t('consoleOrders.vatId.title')" class="text-base" />
      <p class="font-medium text-highlighted">{{ order.vatIdCheck.vatId }}</p>
      <p v-if="order.vatIdCheck.name">{{ order.vatIdCheck.name }}</p>
      <p>
        {{
          $t(`consoleOrders.vatId.${order.vatIdCheck.verified ? 'verified' : 'unverified'}`, {
            at: full(order.vatIdCheck.checkedAt),
          })
        }}
      </p>
      <p v-if="order.vatIdCheck.consultationNumber">
        {{ $t('consoleOrders.vatId.consultation', { number: order.vatIdCheck.consultationNumber }) }}
      </p>
      <p>{{ $t(`consoleOrders.vatId.${order.reverseCharge ? 'reverseCharge' : 'taxed'}`) }}</p>
    </section>

    <RouterLink
      v-if="order.termsVersion"
      :to="`/terms/${order.termsVersion}`"
      class="block text-sm font-medium text-primary hover:underline"
    >
      {{ $t('consolePages.acceptedTerms') }}
    </RouterLink>
    <section v-if="order.shippingMethod">
      <SectionHead :title="$t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend')" />
      <ShippingMethodText :method="order.shippingMethod" class="text-sm text-toned" />
    </section>
    <AppPanels place="ORDER" :object-id="order.id" @ran="emit('tried')" />
    <OrderTags :id="order.id" :tags="order.tags ?? []" @tried="emit('tried')" />
    <MetadataSection :id="order.id" owner="order" />
    <RouterLink
      :to="{ name: 'console-order-technical', params: { id: order.id } }"
      class="inline-block py-1 text-sm text-muted underline hover:text-primary"
    >
      {{ $t('consoleOrders.technical.title') }}
    </RouterLink>
  </div>
</template>
