<script setup lang="ts">
import { contentsText } from '@/orders/lineName'
import type { Flagged } from './outcomes'

/** The reasons to review an order before shipping, each with what to do. Renders nothing without any. */
defineProps<{ flags: readonly string[]; shortages?: Flagged['stockShortages'] }>()
</script>

<template>
  <div v-if="flags.length > 0" role="alert" class="space-y-2 rounded border border-warning p-3 text-sm">
    <div v-for="flag in flags" :key="flag" class="flex gap-2">
      <UIcon name="i-lucide-triangle-alert" class="mt-0.5 size-4 shrink-0 text-warning" />
      <p>
        <strong class="block font-medium text-highlighted">{{ $t(`consoleOrders.flags.${flag}.name`) }}</strong>
        {{ $t(`consoleOrders.flags.${flag}.text`, { units: contentsText(shortages ?? []) }) }}
      </p>
    </div>
  </div>
</template>
