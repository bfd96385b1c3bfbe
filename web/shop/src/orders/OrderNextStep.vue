<script setup lang="ts">
import { watchEffect } from 'vue'
import { useEntered } from '@/checkout/useEntered'
import type { OrderProgress, Outcome } from './progress'

/** The next steps after a failed order has reopened its cart. */
const props = defineProps<{ outcome: Outcome; payments: OrderProgress['payments'] }>()

// The next checkout does not preselect the declined method.
const entered = useEntered()
watchEffect(() => {
  const isDeclined = props.payments?.some(({ method }) => method === entered.value.paymentMethod)
  if (props.outcome === 'declined' && isDeclined) entered.value.paymentMethod = null
})
</script>

<template>
  <div v-if="outcome === 'declined' || outcome === 'giftCardUnavailable'" class="flex flex-wrap gap-3">
    <UButton :to="{ name: 'checkout' }" size="lg">{{ $t('orders.next.payOtherwise') }}</UButton>
    <UButton :to="{ name: 'cart' }" color="neutral" variant="outline" size="lg">{{ $t('orders.next.toCart') }}</UButton>
  </div>
  <UButton v-else :to="{ name: 'cart' }" size="lg">{{ $t('orders.next.toCart') }}</UButton>
</template>
