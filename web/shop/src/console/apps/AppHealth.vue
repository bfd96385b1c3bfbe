<script setup lang="ts">
import { computed } from 'vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import { hasTestMode } from './useApps'
import type { App } from './useApps'

/** The most urgent fact about an app. A disabled one can fail too, because it still sends refunds. */
const props = defineProps<{ app: App }>()

const LOOKS = {
  pending: { icon: 'i-lucide-clock', tone: 'busy' },
  failing: { icon: 'i-lucide-circle-x', tone: 'bad' },
  disabled: { icon: 'i-lucide-circle-pause', tone: 'warning' },
  testMode: { icon: 'i-lucide-circle-dashed', tone: 'warning' },
  enabled: { icon: 'i-lucide-circle-check', tone: 'good' },
} as const

const health = computed(() => {
  const { pending, failing, enabled, testMode } = props.app
  if (pending) return 'pending'
  if (failing) return 'failing'
  if (!enabled) return 'disabled'
  return testMode && hasTestMode(props.app) ? 'testMode' : 'enabled'
})
</script>

<template>
  <OutcomeTag v-bind="LOOKS[health]" :text="$t(`consoleApps.${health}`)" />
</template>
