<script setup lang="ts">
import { useSession } from '@/account/useSession'
import { useFormat } from '@/ui/useFormat'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import type { CustomerDetails } from './useCustomers'

/** Says that the customer has deleted their account, and which orders delay the erasure of their data. */
defineProps<{ requestedAt: string; delays: CustomerDetails['erasureDelays'] }>()
const { can } = useSession()
const { date } = useFormat()
</script>

<template>
  <section class="max-w-prose space-y-1 border-l-2 border-warning py-1 pl-4 text-sm text-toned">
    <h2 class="font-semibold text-highlighted">
      {{ $t('consoleCustomers.erasure.title', { date: date(requestedAt) }) }}
    </h2>
    <p>{{ $t(`consoleCustomers.erasure.${delays.length > 0 ? 'waits' : can('ORDERS_READ') ? 'soon' : 'later'}`) }}</p>
    <ul class="empty:hidden">
      <li v-for="{ orderId, orderNumber, reason, until } in delays" :key="orderId" class="py-0.5">
        <ConsoleLink
          :to="{ name: 'console-order', params: { id: orderId } }"
          class="mr-1 font-medium text-primary underline"
        >
          {{ orderNumber }}
        </ConsoleLink>
        {{ $t(`consoleCustomers.erasure.reasons.${reason}`, { date: until && date(until) }) }}
      </li>
    </ul>
    <p v-if="can('CUSTOMERS_WRITE') && delays.some(({ until }) => until)" class="text-muted">
      {{ $t('consoleCustomers.erasure.sooner') }}
    </p>
  </section>
</template>
