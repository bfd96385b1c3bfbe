<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import AddressLines from '@/checkout/address/AddressLines.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import type { ImportedOrder } from './documents'

/** An imported order as a row that opens to show its items, amounts and addresses. */
const props = defineProps<{ order: ImportedOrder }>()
const { t } = useI18n()
const { date } = useFormat()

const status = computed(() => {
  const { isCancelled, paymentStatus, fulfillmentStatus } = props.order
  if (isCancelled) return t('orders.status.CANCELLED')
  return t(
    `orders.imported.status.${paymentStatus === 'PAID' && fulfillmentStatus !== 'UNFULFILLED' ? fulfillmentStatus : paymentStatus}`,
  )
})
const amounts = computed(() => {
  const { discountTotal, shippingTotal, taxTotal, taxIncluded, total, refundedTotal } = props.order
  return [
    {
      label: t('orders.imported.discount'),
      value: { ...discountTotal, amount: `-${discountTotal.amount}`.replace('--', '') },
    },
    { label: t('orders.imported.shipping'), value: shippingTotal },
    { label: t(taxIncluded ? 'orders.imported.includedTax' : 'orders.imported.tax'), value: taxTotal },
    { label: t('orders.imported.total'), value: total, isTotal: true },
    { label: t('orders.imported.status.REFUNDED'), value: refundedTotal },
  ].filter(({ value, isTotal }) => isTotal ?? /[1-9]/.test(value.amount))
})
const addresses = computed(() => [
  { label: t('orders.imported.shippingAddress'), address: props.order.shippingAddress },
  { label: t('orders.imported.billingAddress'), address: props.order.billingAddress },
])
</script>

<template>
  <details class="group">
    <summary class="flex cursor-pointer list-none items-center gap-3 py-4 sm:gap-5 [&::-webkit-details-marker]:hidden">
      <span class="min-w-0 flex-1">
        <span class="block font-medium wrap-anywhere text-highlighted">{{ order.number }}</span>
        <span class="mt-0.5 block text-sm text-muted">{{ date(order.placedAt) }} · {{ status }}</span>
      </span>
      <MoneyText :value="order.total" class="font-medium text-highlighted" />
      <UIcon name="i-lucide-chevron-down" class="size-5 shrink-0 text-muted group-open:rotate-180" />
    </summary>
    <div class="grid gap-x-12 gap-y-6 pb-6 md:grid-cols-2">
      <div>
        <ul class="space-y-2">
          <li v-for="(item, index) in order.items" :key="index" class="flex justify-between gap-5">
            <span class="wrap-anywhere">{{ item.quantity }} × {{ item.name }}</span>
            <MoneyText :value="item.lineTotal" />
          </li>
        </ul>
        <dl class="mt-3 space-y-1 border-t border-default pt-3">
          <div
            v-for="row in amounts"
            :key="row.label"
            class="flex justify-between gap-5"
            :class="row.isTotal ? 'font-semibold text-highlighted' : 'text-muted'"
          >
            <dt>{{ row.label }}</dt>
            <dd><MoneyText :value="row.value" /></dd>
          </div>
        </dl>
      </div>
      <div class="grid gap-6 sm:grid-cols-2">
        <template v-for="{ label, address } in addresses" :key="label">
          <div v-if="address">
            <h3 class="font-medium text-highlighted">{{ label }}</h3>
            <AddressLines :address="address" class="mt-1 text-muted" />
          </div>
        </template>
      </div>
      <p class="text-sm text-muted md:col-span-2">{{ $t('orders.imported.help') }}</p>
    </div>
  </details>
</template>
