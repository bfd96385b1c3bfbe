<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useShop } from '@/shop/useShop'

/** Links to the terms that an order accepted, and to the withdrawal form. */
defineProps<{ order: { number: string; termsVersion?: string | null } }>()
const { shop } = useShop()
const LINK = 'inline-block py-1.5 text-sm font-medium text-primary underline underline-offset-4'
</script>

<template>
  <ul v-if="order.termsVersion || shop.withdrawalForm">
    <li v-if="order.termsVersion">
      <RouterLink :to="`/terms/${order.termsVersion}`" :class="LINK">{{ $t('orders.acceptedTerms') }}</RouterLink>
    </li>
    <li v-if="shop.withdrawalForm">
      <RouterLink :to="{ path: '/withdrawal', query: { order: order.number } }" :class="LINK">
        {{ $t('app.footer.withdraw') }}
      </RouterLink>
    </li>
  </ul>
</template>
