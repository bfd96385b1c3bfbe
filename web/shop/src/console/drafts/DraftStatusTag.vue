<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { statusOf } from './draftForm'
import type { Draft } from './draftForm'

defineProps<{ draft: Pick<Draft, 'orderId' | 'orderStatus'> }>()

const LOOKS = {
  open: { icon: 'i-lucide-pencil', tone: 'busy' },
  completed: { icon: 'i-lucide-check', tone: 'good' },
  failed: { icon: 'i-lucide-triangle-alert', tone: 'warning' },
} as const
</script>

<template>
  <OutcomeTag :text="$t(`consoleDrafts.statuses.${statusOf(draft)}`)" v-bind="LOOKS[statusOf(draft)]" />
</template>
