<script setup lang="ts">
import ActorName from './ActorName.vue'
import TimeText from '../time/TimeText.vue'
import { useActTexts } from './useActTexts'
import type { Act } from './useActTexts'

/** The audit entries about one object. */
defineProps<{ acts: readonly Act[] }>()
const { nameOf, remarkOf } = useActTexts()
</script>

<template>
  <ol class="space-y-2.5 text-sm">
    <li v-for="act in acts" :key="act.id">
      <p class="flex flex-wrap gap-x-3">
        <span class="font-medium text-highlighted">{{ nameOf(act.action) }}</span>
        <span v-if="remarkOf(act.outcome)" class="text-warning">{{ remarkOf(act.outcome) }}</span>
        <TimeText :at="act.actedAt" class="ml-auto text-muted" />
      </p>
      <p v-if="act.reason" class="text-muted [overflow-wrap:anywhere]">{{ act.reason }}</p>
      <p class="text-muted [overflow-wrap:anywhere]"><ActorName :actor="act.actor" /></p>
    </li>
  </ol>
</template>
