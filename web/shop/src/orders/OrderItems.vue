<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import AmountRows from '@/checkout/prices/AmountRows.vue'
import type { Prices } from '@/checkout/prices/breakdown'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import MetadataList from '@/ui/MetadataList.vue'
import { isZero, remaining } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import { unitCounts } from './afterSale'
import type { Order } from './useOrder'

/** An order's items, at the prices that were paid. */
const props = defineProps<{ order: Pick<Order, 'items' | 'fulfillmentStatus' | 'total' | 'currentTotal' | 'edits' | 'balanceDue'> & Partial<Pick<Order, 'vatIdCheck'>> & Prices }>()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()

const removed = computed(() => ({ ...props.order.total, amount: remaining(props.order.total.amount, props.order.currentTotal.amount) }))
/** The total includes removed units, so after an edit or with a balance due it is not what the shopper pays. */
const showsCurrentTotal = computed(() => !isZero(removed.value.amount) && (props.order.edits.length > 0 || !isZero(props.order.balanceDue.amount)))
</script>

<template>
  <section>
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.items') }}</h2>
    <ul class="mt-4 divide-y divide-default border-y border-default">
      <li v-for="item in order.items" :key="item.id" class="flex items-center gap-5 py-4">
        <ProductImage :src="item.product?.imageUrl" class="size-16 shrink-0 rounded-md" />
        <div class="min-w-0 flex-1 [overflow-wrap:anywhere]">
          <RouterLink
            v-if="item.product"
            :to="`/products/${item.product.id}`"
            :lang="catalogLanguage"
            class="font-medium text-highlighted underline-offset-4 hover:underline"
          >
            {{ item.name }}
          </RouterLink>
          <span v-else :lang="catalogLanguage" class="font-medium text-highlighted">{{ item.name }}</span>
          <MetadataList :entries="item.metadata" class="mt-0.5" />
          <p class="mt-0.5 text-sm text-muted">
            {{ $t('orders.pieces', { n: item.quantity, price: money(item.unitPrice) }) }}
            <s v-if="item.compareAtPrice" class="relative ms-1">
              <span class="sr-only">{{ $t('catalog.price.regular') }}</span> {{ money(item.compareAtPrice) }}
            </s>
          </p>
          <p v-if="item.editId" class="text-sm text-toned">{{ $t('orders.units.added') }}</p>
          <p v-for="{ key, count } in unitCounts(item, order)" :key="key" class="text-sm text-toned">
            {{ $t(`orders.units.${key}`, { n: count }) }}
          </p>
        </div>
        <MoneyText :value="item.lineTotal" :class="{ 'text-muted line-through': showsCurrentTotal && item.cancelledQuantity === item.quantity }" />
      </li>
    </ul>
    <PriceBreakdown :prices="order" :interim="showsCurrentTotal" :total-label="showsCurrentTotal ? $t('orders.edits.interimTotal') : undefined" class="py-4" />
    <AmountRows
      v-if="showsCurrentTotal"
      :deductions="[{ label: $t('orders.edits.deducted'), amount: removed }]"
      :label="$t('orders.edits.currentTotal')"
      :result="order.currentTotal"
    />
    <p v-if="order.vatIdCheck" class="text-sm text-muted">{{ $t('checkout.vatId.yours', { id: order.vatIdCheck.vatId }) }}</p>
  </section>
</template>
