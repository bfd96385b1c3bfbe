<script setup lang="ts">
import type { Variant } from '@/catalog/useProduct'
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'
import NetTierPrice from './NetTierPrice.vue'

/** A variant's unit prices for larger quantities. */
defineProps<{ variant: Variant; tiers: readonly { minQuantity: number; price: Money }[] }>()
</script>

<template>
  <table class="mb-6 w-full text-sm">
    <thead class="text-highlighted">
      <tr>
        <th class="pb-2 text-left font-medium">{{ $t('catalog.product.quantity') }}</th>
        <th class="pb-2 text-right font-medium">{{ $t('catalog.price.each') }}</th>
      </tr>
    </thead>
    <tbody class="text-toned">
      <tr v-for="{ minQuantity, price } in tiers" :key="`${variant.id} ${minQuantity}`" class="border-y border-default">
        <td class="py-2">{{ $t('catalog.price.tier', { n: minQuantity }) }}</td>
        <td class="text-right">
          <NetTierPrice v-if="variant.netPrice" :id="variant.id" :quantity="minQuantity" />
          <MoneyText v-else :value="price" />
        </td>
      </tr>
    </tbody>
  </table>
</template>
