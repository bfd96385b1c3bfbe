<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import PriceBreakdown from '@/checkout/PriceBreakdown.vue'
import MoneyText from '@/ui/MoneyText.vue'
import SectionHead from '../parts/SectionHead.vue'
import type { ConsoleOrder } from './useOrders'

defineProps<{ order: ConsoleOrder }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleOrders.items')" :count="order.items.length" />
    <table class="w-full text-sm">
      <thead class="sr-only">
        <tr>
          <th scope="col">{{ $t('consoleOrders.quantity') }}</th>
          <th scope="col">{{ $t('consoleOrders.item') }}</th>
          <th scope="col">{{ $t('consoleOrders.unitPrice') }}</th>
          <th scope="col">{{ $t('consoleOrders.total') }}</th>
        </tr>
      </thead>
      <tbody class="divide-y divide-(--ui-border-muted) border-y border-default">
        <tr v-for="item in order.items" :key="item.name">
          <td class="figures w-10 py-2.5 text-muted">{{ item.quantity }} ×</td>
          <td :lang="catalogLanguage" class="py-2.5">
            <RouterLink
              v-if="item.product"
              :to="{ name: 'console-product', params: { id: item.product.id } }"
              class="font-medium text-highlighted hover:underline"
            >
              {{ item.name }}
            </RouterLink>
            <template v-else>{{ item.name }}</template>
          </td>
          <td class="figures py-2.5 text-right text-muted max-sm:hidden"><MoneyText :value="item.unitPrice" /></td>
          <td class="figures py-2.5 text-right"><MoneyText :value="item.lineTotal" /></td>
        </tr>
      </tbody>
    </table>
    <PriceBreakdown :prices="order" class="figures mt-3" />
  </section>
</template>
