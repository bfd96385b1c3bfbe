<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Tone } from '../parts/values/tones'
import type { ConnectionState } from './connectionState'

defineProps<{ state: ConnectionState }>()

const LOOKS: Record<ConnectionState, { icon: string; tone: Tone }> = {
  none: { icon: 'i-lucide-circle', tone: 'quiet' },
  unknown: { icon: 'i-lucide-unplug', tone: 'warning' },
  test: { icon: 'i-lucide-flask-conical', tone: 'warning' },
  connected: { icon: 'i-lucide-check', tone: 'good' },
  unreadable: { icon: 'i-lucide-triangle-alert', tone: 'bad' },
  disconnecting: { icon: 'i-lucide-clock', tone: 'busy' },
}
</script>

<template>
  <OutcomeTag v-bind="LOOKS[state]" :text="$t(`consoleConnections.states.${state}`)" class="text-sm" />
</template>
