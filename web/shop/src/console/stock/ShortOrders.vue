<script setup lang="ts">
import type { ResultOf } from '@/graphql/tada'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import type { ShortOrderFields } from './documents'

defineProps<{ title: string; orders: readonly ResultOf<typeof ShortOrderFields>[] }>()
</script>

<template>
  <div class="border-l-2 border-warning py-1 pl-4 text-sm">
    <p class="font-medium text-warning">{{ title }}</p>
    <ul class="flex flex-wrap gap-x-4">
      <li v-for="{ orderId, order, quantity } in orders" :key="orderId">
        <ConsoleLink
          :to="{ name: 'console-order', params: { id: orderId } }"
          class="inline-block py-1 text-primary underline"
        >
          {{ $t('consoleStock.short.order', { order: order?.number ?? $t('consoleStock.anOrder'), n: quantity }) }}
        </ConsoleLink>
      </li>
    </ul>
  </div>
</template>
