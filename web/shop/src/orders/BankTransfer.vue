<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import type { OrderProgress } from './progress'

/** How to pay an order by bank transfer. */
defineProps<{ transfer: NonNullable<OrderProgress['bankTransfer']> }>()
const { deadline } = useFormat()
</script>

<template>
  <section class="max-w-xl">
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.transfer.title') }}</h2>
    <dl class="mt-4 divide-y divide-default border-y border-default *:grid *:gap-x-6 *:py-3 sm:*:grid-cols-[10rem_1fr]">
      <div>
        <dt class="text-muted">{{ $t('orders.transfer.amount') }}</dt>
        <dd class="font-medium text-highlighted"><MoneyText :value="transfer.amount" /></dd>
      </div>
      <div>
        <dt class="text-muted">{{ $t('orders.transfer.reference') }}</dt>
        <dd class="font-medium text-highlighted select-all">{{ transfer.reference }}</dd>
      </div>
      <div>
        <dt class="text-muted">{{ $t('orders.transfer.due') }}</dt>
        <dd>{{ deadline(transfer.dueAt) }}</dd>
      </div>
      <div>
        <dt class="text-muted">{{ $t('orders.transfer.account') }}</dt>
        <dd class="min-w-0 break-words whitespace-pre-line">
          {{ transfer.instructions || $t('orders.transfer.contact') }}
        </dd>
      </div>
    </dl>
    <p class="mt-3 text-sm text-muted">{{ $t('orders.transfer.note') }}</p>
  </section>
</template>
