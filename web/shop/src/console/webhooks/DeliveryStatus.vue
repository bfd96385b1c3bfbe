<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Delivery } from './webhooks'

defineProps<{ status: Delivery['status'] }>()

const LOOKS = {
  PENDING: { icon: 'i-lucide-clock', tone: 'busy' },
  SUCCEEDED: { icon: 'i-lucide-circle-check', tone: 'good' },
  FAILED: { icon: 'i-lucide-circle-x', tone: 'bad' },
} as const
</script>

<template>
  <OutcomeTag v-bind="LOOKS[status]" :text="$t(`consoleWebhooks.statuses.${status}`)" />
</template>
