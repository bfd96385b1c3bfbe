<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Discount } from './discountForm'

/** The status of a discount or a price list. */
defineProps<{ status: Discount['status'] | 'ENDED' }>()

const LOOKS = {
  ACTIVE: { icon: 'i-lucide-circle-check', tone: 'good' },
  SCHEDULED: { icon: 'i-lucide-calendar-clock', tone: 'busy' },
  EXPIRED: { icon: 'i-lucide-calendar-x', tone: 'quiet' },
  ENDED: { icon: 'i-lucide-calendar-x', tone: 'quiet' },
  EXHAUSTED: { icon: 'i-lucide-circle-slash', tone: 'warning' },
  DISABLED: { icon: 'i-lucide-circle-pause', tone: 'quiet' },
} as const
</script>

<template>
  <OutcomeTag
    :text="$t(`consoleDiscounts.statuses.${status}`)"
    :icon="LOOKS[status].icon"
    :tone="LOOKS[status].tone"
    class="text-sm"
  />
</template>
