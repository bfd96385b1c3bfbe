<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import { shownLines } from './current'
import type { PricedOrder } from './current'
import LineDetails from './LineDetails.vue'
import OrderTotals from './OrderTotals.vue'
import { hasBalanceDue, partialState } from './progress'
import type { Order } from './useOrder'

/** The items that the customer now gets, those that were cancelled or refunded, and the totals. */
const props = defineProps<{
  order: PricedOrder &
    Pick<Order, 'items' | 'status' | 'fulfillmentStatus' | 'awaitingPayment' | 'balanceDue'> &
    Partial<Pick<Order, 'vatIdCheck'>>
}>()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()

const lines = computed(() => shownLines(props.order))
</script>

<template>
  <section>
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.items') }}</h2>
    <ul class="mt-4 divide-y divide-default border-y border-default">
      <li v-for="item in lines" :key="item.key" class="flex items-center gap-5 py-4">
        <ProductImage
          :src="item.product?.imageUrl"
          class="size-16 shrink-0 rounded-md"
          :class="{ 'opacity-50': item.isRemoved }"
        />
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
          <LineDetails :line="item" explained class="mt-0.5" />
          <p class="mt-0.5 text-sm text-muted">
            {{ $t('orders.pieces', { n: item.quantity, price: money(item.unitPrice) }) }}
            <s v-if="item.compareAtPrice" class="relative ms-1">
              <span class="sr-only">{{ $t('catalog.price.regular') }}</span>
              {{ money(item.compareAtPrice) }}
            </s>
          </p>
          <p v-if="item.isRemoved && order.current.items.length > 0" class="text-sm text-toned">
            {{ $t('orders.units.removed') }}
          </p>
          <p
            v-else-if="partialState(order) && item.requiresShipping && item.unshippedQuantity > 0"
            class="text-sm text-toned"
          >
            {{ $t('orders.units.unshipped', { n: item.unshippedQuantity }) }}
          </p>
        </div>
        <MoneyText :value="item.lineTotal" :class="{ 'text-muted line-through': item.isRemoved }" />
      </li>
    </ul>
    <OrderTotals :order="order" :owes="order.awaitingPayment || hasBalanceDue(order)" class="py-4" />
    <p v-if="order.vatIdCheck" class="text-sm text-muted">
      {{ $t('checkout.vatId.yours', { id: order.vatIdCheck.vatId }) }}
    </p>
  </section>
</template>
