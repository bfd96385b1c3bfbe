<script setup lang="ts">
import { computed } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import AddressLines from '@/checkout/address/AddressLines.vue'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import ShippingMethodText from '@/checkout/shipping/ShippingMethodText.vue'
import OrderFields from '@/fields/OrderFields.vue'
import { pricesOf } from '@/orders/current'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { slipLines } from '../afterSale/progress'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import { isShippable, isToCollect } from './outcomes'
import SlipSender from './SlipSender.vue'
import type { ConsoleParcel, SlipOrder } from './useOrders'

/** A printable packing slip, white in both themes. It shows prices only on request, because many parcels are gifts. */
const props = defineProps<{ order: SlipOrder; parcel?: ConsoleParcel; isPriced: boolean }>()
const { date, money } = useFormat()
const catalogLanguage = useCatalogLanguage()
const { definitions } = useFieldDefinitions('ORDER')

const otherEntries = computed(() =>
  props.order.metadata.filter(({ key }) =>
    [...props.order.fields, ...definitions.value].every((field) => field.key !== key),
  ),
)
const lines = computed(() => slipLines<SlipOrder['items'][number]>(props.order, props.parcel))
const currentOf = (id: string) => props.order.current.items.find(({ item }) => item.id === id)
/** The order's totals belong only on a slip that lists all of it. */
const isWhole = computed(
  () =>
    lines.value.length === props.order.current.items.length &&
    lines.value.every(({ id, packed }) => packed === currentOf(id)?.quantity),
)
const toCollect = computed(() => {
  const { order, parcel } = props
  if (!isToCollect(order)) return null
  if (parcel) return parcel.amountToCollect
  if (isShippable(order)) return order.current.amountToCollect
  // The slip of a shipped order is that of its parcel, unless there are several.
  const parcels = order.fulfillments.filter(({ cancelledAt }) => !cancelledAt)
  return parcels.length === 1 ? parcels[0]?.amountToCollect : null
})
</script>

<template>
  <article
    class="light max-w-3xl bg-default p-6 text-default ring ring-default sm:p-10 print:max-w-none print:p-0 print:ring-0"
  >
    <SlipSender />
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('consoleOrders.title', { id: order.number }) }}</h2>
    <p v-if="order.test" class="mt-1 font-semibold text-highlighted">{{ $t('consoleOrders.test.text') }}</p>
    <p v-if="parcel" class="mt-1 font-semibold text-highlighted">
      {{ $t('consoleAfterSale.parcels.name', { n: parcel.number }) }}
    </p>
    <p class="mt-1 text-sm">{{ $t('consoleOrders.placed') }} {{ date(order.createdAt) }}</p>
    <AddressLines v-if="order.shippingAddress" :address="order.shippingAddress" class="mt-8 text-highlighted" />
    <div v-if="order.shippingMethod" class="mt-6">
      <h3 class="text-sm text-muted">
        {{ $t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend') }}
      </h3>
      <ShippingMethodText :method="order.shippingMethod" />
    </div>
    <p v-if="toCollect" class="mt-6 border border-inverted p-3 text-sm">
      <strong class="block text-base font-semibold text-highlighted">
        {{ $t('consoleOrders.slip.collect', { amount: money(toCollect) }) }}
      </strong>
      {{ $t(`checkout.methods.${order.paymentMethod}.name`) }}
    </p>
    <div v-if="order.customerNote || otherEntries.length > 0" class="mt-6">
      <h3 class="text-sm text-muted">{{ $t('consoleOrders.customerNote') }}</h3>
      <blockquote class="border-l-2 border-inverted pl-3">
        <p v-if="order.customerNote" class="wrap-anywhere whitespace-pre-line">{{ order.customerNote }}</p>
        <MetadataList :entries="otherEntries" />
      </blockquote>
    </div>
    <OrderFields :fields="order.fields" class="mt-6 [&_dd]:border-l-2 [&_dd]:border-inverted [&_dd]:pl-3" />
    <table class="mt-8 w-full text-left text-sm">
      <thead class="border-b border-inverted">
        <tr>
          <th scope="col" class="w-24 py-2 pr-4">{{ $t('consoleOrders.quantity') }}</th>
          <th scope="col" class="py-2 pr-4">{{ $t('consoleOrders.item') }}</th>
          <th scope="col" class="py-2">{{ $t('consoleProducts.sku') }}</th>
          <th v-if="isPriced" scope="col" class="py-2 pl-4 text-right">
            {{ $t(`consoleOrders.slip.${isWhole ? 'price' : 'unitPrice'}`) }}
          </th>
        </tr>
      </thead>
      <tbody class="divide-y divide-default">
        <tr v-for="item in lines" :key="item.id" class="break-inside-avoid align-baseline">
          <td class="figures py-2.5 pr-4 font-semibold text-highlighted">{{ item.packed }}</td>
          <td class="py-2.5 pr-4 [overflow-wrap:anywhere]">
            <span :lang="catalogLanguage">{{ item.name }}</span>
            <MetadataList :entries="item.metadata" />
            <ul v-if="item.components.length > 0" class="mt-1 border-l border-inverted pl-3">
              <li v-for="{ productId, name, sku, quantity } in item.components" :key="productId">
                {{ quantity * item.packed }} ×
                <span :lang="catalogLanguage">{{ name }}</span>
                <span class="ml-2 font-mono text-xs">{{ sku }}</span>
              </li>
            </ul>
            <span v-if="!item.requiresShipping" class="block text-xs font-semibold">
              {{ $t('consoleOrders.slip.noShipping') }}
            </span>
          </td>
          <td class="py-2.5 font-mono text-xs [overflow-wrap:anywhere]">{{ item.sku ?? item.product?.sku ?? '–' }}</td>
          <td v-if="isPriced" class="figures py-2.5 pl-4 text-right">
            <MoneyText :value="(isWhole && currentOf(item.id)?.lineTotal) || item.unitPrice" />
          </td>
        </tr>
      </tbody>
    </table>
    <PriceBreakdown
      v-if="isPriced && isWhole"
      :prices="pricesOf(order)"
      class="figures break-inside-avoid border-t border-inverted pt-3"
    />
  </article>
</template>
