<script setup lang="ts">
import { useClipboard } from '@vueuse/core'
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import type { ConsoleOrder } from './useOrders'

/** Says that an order waits for its payment, or that staff must send a refund. */
const props = defineProps<{ order: ConsoleOrder }>()
const { money, dateTime } = useFormat()
const { copy, copied } = useClipboard({ legacy: true })
const refundDue = computed(() => props.order.payments?.find((payment) => payment.refundDue)?.refundDue)
/** The URL of the test payment page can be relative. */
const copyLink = (url: string) => copy(new URL(url, location.origin).href)
</script>

<template>
  <p v-if="refundDue" role="alert" class="rounded border border-warning p-3 text-sm">
    <strong class="block font-medium text-highlighted">{{ $t('consoleOrders.refundDue.name', { amount: money(refundDue) }) }}</strong>
    {{ $t('consoleOrders.refundDue.text') }}
  </p>
  <p v-else-if="order.awaitingPayment && order.paymentDueAt" class="flex flex-wrap items-center justify-between gap-3 rounded border border-default p-3 text-sm">
    {{
      $t(`consoleOrders.awaiting.${order.paymentMethodKind === 'BANK_TRANSFER' ? 'transfer' : 'hosted'}`, {
        amount: money(order.total),
        reference: order.number,
        at: dateTime(order.paymentDueAt),
      })
    }}
    <UButton v-if="order.paymentUrl" color="neutral" variant="outline" size="sm" :icon="copied ? 'i-lucide-check' : 'i-lucide-copy'" @click="copyLink(order.paymentUrl)">
      {{ $t(copied ? 'console.copied' : 'consoleOrders.awaiting.copy') }}
    </UButton>
  </p>
</template>
