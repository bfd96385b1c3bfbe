<script setup lang="ts">
import { toRef, watch } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { useHostedPayment } from './useHostedPayment'
import type { Order } from './useOrder'

/** Takes the shopper to an unpaid order's payment page, and lets one who left it resume or cancel. */
const props = defineProps<{ order: Order; returnText?: string }>()
const emit = defineEmits<{ redirecting: [isRedirecting: boolean]; cancel: [] }>()

const { money, deadline } = useFormat()
const isAwaited = toRef(() => props.order.awaitingPayment)
const { isRedirecting, url, isLoading, open } = useHostedPayment(props.order.id, isAwaited)
watch(isRedirecting, (now) => emit('redirecting', now), { immediate: true })
</script>

<template>
  <div v-if="!isRedirecting" class="max-w-prose space-y-4">
    <p v-if="returnText">{{ $t(returnText) }}</p>
    <p v-else-if="isAwaited && !url && !isLoading">{{ $t('orders.hosted.unavailable') }}</p>
    <p v-if="order.paymentDueAt" class="text-muted">
      {{ $t('orders.hosted.due', { at: deadline(order.paymentDueAt) }) }}
    </p>
    <div class="flex flex-wrap gap-3">
      <UButton v-if="url || isLoading" size="lg" class="pay-button" :loading="isLoading" @click="open">
        {{ $t('orders.hosted.resume', { total: money(order.balanceDue) }) }}
      </UButton>
      <UButton color="neutral" variant="outline" size="lg" @click="$emit('cancel')">
        {{ $t('orders.cancel.open') }}
      </UButton>
    </div>
  </div>
</template>
