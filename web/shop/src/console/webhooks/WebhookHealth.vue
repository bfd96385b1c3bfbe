<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { healthOf } from './webhooks'
import type { Webhook } from './webhooks'

const props = defineProps<{ webhook: Webhook }>()

const LOOKS = {
  disabled: { icon: 'i-lucide-circle-pause', tone: 'warning' },
  failed: { icon: 'i-lucide-circle-x', tone: 'bad' },
  pending: { icon: 'i-lucide-clock', tone: 'busy' },
  healthy: { icon: 'i-lucide-circle-check', tone: 'good' },
  unused: { icon: 'i-lucide-circle-dashed', tone: 'quiet' },
} as const

const { number } = useFormat()
const health = computed(() => healthOf(props.webhook))
const count = computed(() => number(props.webhook.failedCount || props.webhook.pendingCount))
</script>

<template>
  <OutcomeTag v-bind="LOOKS[health]" :text="$t(`consoleWebhooks.health.${health}`, { amount: count })" />
</template>
