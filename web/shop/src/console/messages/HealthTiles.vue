<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useTimes } from '../parts/time/useTimes'
import { useHealth } from '../useHealth'
import SparkLine from './SparkLine.vue'

/** Six figures on the system's health, each linked to its list. */
const { t } = useI18n()
const { duration } = useTimes()
const health = useHealth()

const SECOND_MS = 1_000

const series = (name: 'waiting' | 'pendingEvents' | 'oldestAgeS' | 'deadLetters') =>
  health.history.value.map((reading) => reading[name])

const tiles = computed(() => [
  {
    name: 'stuck',
    value: health.stuckText.value,
    isBad: health.stuck.value > 0,
    to: { name: 'console-sagas' },
  },
  {
    name: 'dead',
    value: String(health.deadLetters.value),
    isBad: health.deadLetters.value > 0,
    to: { name: 'console-dead' },
    series: series('deadLetters'),
  },
  {
    name: 'failed',
    value: String(health.failedEvents.value),
    isBad: health.failedEvents.value > 0,
    to: { name: 'console-outbox' },
  },
  {
    name: 'queued',
    value: String(health.waiting.value),
    isBad: false,
    to: { name: 'console-messages' },
    series: series('waiting'),
  },
  {
    name: 'pending',
    value: String(health.pendingEvents.value),
    isBad: false,
    to: { name: 'console-outbox' },
    series: series('pendingEvents'),
  },
  {
    name: 'age',
    value: health.oldestAgeS.value === null ? '–' : duration(health.oldestAgeS.value * SECOND_MS),
    isBad: health.isDelayed.value,
    to: { name: 'console-outbox' },
    series: series('oldestAgeS'),
  },
])
</script>

<template>
  <ul
    class="grid grid-cols-2 gap-px overflow-hidden rounded-md border border-default bg-(--ui-border) sm:grid-cols-3 xl:grid-cols-6"
  >
    <li v-for="tile in tiles" :key="tile.name" class="bg-default">
      <RouterLink :to="tile.to" class="flex h-full flex-col gap-1 p-4 hover:bg-muted focus-visible:-outline-offset-2">
        <span class="flex-1 text-sm text-muted">{{ $t(`consoleOverview.tiles.${tile.name}`) }}</span>
        <USkeleton v-if="!health.isKnown.value" class="h-8 w-12" />
        <span
          v-else
          class="flex items-center gap-2 text-heading font-semibold"
          :class="tile.isBad ? 'text-error' : 'text-highlighted'"
        >
          {{ tile.value }}
          <UIcon
            v-if="tile.isBad"
            name="i-lucide-triangle-alert"
            class="size-4"
            :aria-label="t('consoleOverview.needsEye')"
            role="img"
          />
        </span>
        <SparkLine v-if="tile.series" :values="tile.series" :class="tile.isBad ? 'text-error' : 'text-primary'" />
        <!-- Aligns the figures of a row. -->
        <span v-else class="h-5" />
      </RouterLink>
    </li>
  </ul>
</template>
