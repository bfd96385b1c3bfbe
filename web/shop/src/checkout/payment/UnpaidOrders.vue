<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import { intendToPay } from './paymentIntent'
import { useUnpaidOrders } from './useUnpaidOrders'

/** Orders whose payment page the shopper left. Their items have left the cart, so the cart says where they are. */
const { money } = useFormat()
const orders = useUnpaidOrders()
</script>

<template>
  <ul v-if="orders.length > 0" class="space-y-5">
    <li v-for="{ id, number, balanceDue } in orders" :key="id" class="border-l-2 border-primary py-1 pl-4 text-sm">
      <p class="font-medium text-highlighted">{{ $t('checkout.unpaid.title', { number }) }}</p>
      <p class="mt-0.5 text-muted">{{ $t('checkout.unpaid.text', { total: money(balanceDue) }) }}</p>
      <div class="mt-3 flex flex-wrap gap-3">
        <UButton :to="{ name: 'order', params: { id } }" @click="intendToPay(id)">
          {{ $t('checkout.unpaid.resume') }}
        </UButton>
        <UButton :to="{ name: 'order', params: { id } }" color="neutral" variant="outline">
          {{ $t('checkout.unpaid.view') }}
        </UButton>
      </div>
    </li>
  </ul>
</template>
