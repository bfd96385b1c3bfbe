<script setup lang="ts">
import { computed } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { shownLines } from '@/orders/current'
import LineDetails from '@/orders/LineDetails.vue'
import OrderTotals from '@/orders/OrderTotals.vue'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import ItemActions from '../afterSale/ItemActions.vue'
import UnitCounts from '../afterSale/UnitCounts.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { hasBalance } from './outcomes'
import type { ConsoleOrder } from './useOrders'

const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const catalogLanguage = useCatalogLanguage()
const lines = computed(() => shownLines(props.order))
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleOrders.items')">
      <ItemActions :order="order" @tried="emit('tried')" />
    </SectionHead>
    <table class="w-full text-sm">
      <thead class="sr-only">
        <tr>
          <th scope="col">{{ $t('consoleOrders.image') }}</th>
          <th scope="col">{{ $t('consoleOrders.item') }}</th>
          <th scope="col">{{ $t('consoleOrders.quantity') }}</th>
          <th scope="col">{{ $t('consoleOrders.total') }}</th>
        </tr>
      </thead>
      <tbody class="divide-y divide-(--ui-border-muted) border-y border-default">
        <tr v-for="item in lines" :key="item.key" class="align-top">
          <td class="w-15 min-w-15 py-2.5">
            <ProductImage
              :src="item.product?.imageUrl"
              class="size-12 rounded"
              :class="{ 'opacity-50': item.isRemoved }"
            />
          </td>
          <td class="py-2.5 wrap-anywhere">
            <ConsoleLink
              v-if="item.product"
              :to="{ name: 'console-product', params: { id: item.product.id } }"
              :lang="catalogLanguage"
              class="font-medium text-highlighted hover:underline"
            >
              {{ item.name }}
            </ConsoleLink>
            <span v-else :lang="catalogLanguage" class="font-medium text-highlighted">{{ item.name }}</span>
            <p v-if="item.sku ?? item.product" class="text-xs text-muted">
              {{ $t('consoleProducts.sku') }}
              <span class="inline-block">{{ item.sku ?? item.product?.sku }}</span>
            </p>
            <LineDetails :line="item" />
            <template v-if="item.privateMetadata?.length">
              <p class="mt-1 text-xs font-medium text-muted">{{ $t('consoleMetadata.lists.privateMetadata') }}</p>
              <MetadataList :entries="item.privateMetadata" />
            </template>
            <UnitCounts :item="item" :fulfillment-status="order.fulfillmentStatus" />
          </td>
          <td class="px-3 py-2.5 text-right whitespace-nowrap text-muted">
            {{ item.quantity }} ×
            <MoneyText :value="item.unitPrice" />
          </td>
          <td class="figures py-2.5 text-right" :class="{ 'text-muted line-through': item.isRemoved }">
            <MoneyText :value="item.lineTotal" />
          </td>
        </tr>
      </tbody>
    </table>
    <OrderTotals :order="order" :owes="order.awaitingPayment || hasBalance(order)" class="mt-3" />
  </section>
</template>
