<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import AddressLines from '@/checkout/address/AddressLines.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import PaymentStatusTag from '../orders/PaymentStatusTag.vue'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { ImportedOrderQuery } from './documents'
import FulfillmentTag from './FulfillmentTag.vue'

const props = defineProps<{ id: string }>()
const EVERY_MS = 300_000

const { t } = useI18n()
const { dateTime, money } = useFormat()
const { data, error, fetching, refresh } = usePolledQuery(
  { query: ImportedOrderQuery, variables: computed(() => ({ id: props.id })) },
  EVERY_MS,
)
const order = computed(() => data.value?.importedOrder)
const title = computed(() => `${t('consoleOrders.order')} ${order.value?.number ?? ''}`)
usePageTitle(() => title.value)

const sums = computed(() => {
  if (!order.value) return []
  const { discountTotal, discountCodes, shippingTotal, shippingMethod, taxTotal, taxIncluded, total, refundedTotal } =
    order.value
  return [
    { name: 'discount', sign: '−', value: discountTotal, detail: discountCodes.join(', ') },
    { name: 'shipping', value: shippingTotal, detail: shippingMethod },
    { name: taxIncluded ? 'taxIncluded' : 'tax', value: taxTotal },
    { name: 'total', value: total },
    { name: 'refunded', sign: '−', value: refundedTotal },
  ].filter(({ name, value, detail }) => name === 'total' || detail || !isZero(value.amount))
})
</script>

<template>
  <PageHead
    :title="title"
    :text="
      order ? $t('consoleImportedOrders.placed', { at: dateTime(order.placedAt), source: order.sourceName }) : undefined
    "
    :up="{ to: { name: 'console-imported-orders' }, text: $t('consoleImportedOrders.title') }"
  >
    <template v-if="order" #beside>
      <PaymentStatusTag :status="order.paymentStatus" class="text-sm" />
      <FulfillmentTag :order="order" class="text-sm" />
    </template>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="fetching" :count="5" />
  <p v-else-if="!order" class="border-t border-default py-10 text-muted">{{ $t('consoleImportedOrders.notFound') }}</p>
  <div v-else class="grid grid-cols-1 gap-x-10 gap-y-8 xl:grid-cols-[minmax(0,1fr)_18rem]">
    <section>
      <SectionHead :title="$t('consoleOrders.items')" :count="order.items.length" />
      <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="(item, index) in order.items" :key="index" class="flex justify-between gap-4 py-2.5">
          <div class="wrap-anywhere">
            <p class="font-medium text-highlighted">{{ item.quantity }} × {{ item.name }}</p>
            <p v-if="item.sku" class="text-xs text-muted">{{ $t('consoleProducts.sku') }} {{ item.sku }}</p>
          </div>
          <span class="figures">{{ money(item.lineTotal) }}</span>
        </li>
      </ul>
      <dl class="mt-3 space-y-1.5 text-sm">
        <div
          v-for="{ name, sign, value, detail } in sums"
          :key="name"
          class="flex justify-between gap-4"
          :class="{ 'font-semibold text-highlighted': name === 'total' }"
        >
          <dt class="wrap-anywhere">
            {{ $t(`consoleImportedOrders.sums.${name}`) }}
            <span v-if="detail" class="text-muted">({{ detail }})</span>
          </dt>
          <dd v-if="name === 'shipping' && isZero(value.amount)">{{ $t('checkout.free') }}</dd>
          <dd v-else class="figures whitespace-nowrap">{{ isZero(value.amount) ? '' : sign }}{{ money(value) }}</dd>
        </div>
      </dl>
    </section>
    <div class="space-y-8 wrap-anywhere">
      <section>
        <SectionHead :title="$t('consoleOrders.customer')" />
        <ConsoleLink
          v-if="order.customerId"
          :to="{ name: 'console-customer', params: { id: order.customerId } }"
          class="text-sm text-primary hover:underline"
        >
          {{ order.customerName || $t('consoleOrders.customer') }}
        </ConsoleLink>
        <p v-else class="text-sm">{{ order.customerName || '–' }}</p>
        <p class="text-sm">{{ order.email }}</p>
        <p class="text-sm">{{ order.phone }}</p>
      </section>
      <template v-for="name in ['shippingAddress', 'billingAddress'] as const" :key="name">
        <section v-if="order[name]">
          <SectionHead :title="$t(`consoleImportedOrders.${name}`)" />
          <AddressLines :address="order[name]" class="text-sm" />
        </section>
      </template>
      <template v-for="name in ['paymentMethod', 'note'] as const" :key="name">
        <section v-if="order[name]">
          <SectionHead :title="$t(`consoleImportedOrders.${name}`)" />
          <p class="text-sm whitespace-pre-line">{{ order[name] }}</p>
        </section>
      </template>
    </div>
  </div>
</template>
