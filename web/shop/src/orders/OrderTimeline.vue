<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import type { TimelineEntry } from './progress'

/** All events of an order, from every service. */
defineProps<{ timeline: readonly TimelineEntry[] }>()

const { te, t } = useI18n()
const { time } = useFormat()

/** An event without a translation is shown by its type name. */
const nameOf = (event: string) => (te(`orders.event.${event}`) ? t(`orders.event.${event}`) : event)
</script>

<template>
  <details class="group border-t border-default">
    <summary
      class="flex cursor-pointer list-none items-center justify-between gap-4 py-5 [&::-webkit-details-marker]:hidden"
    >
      <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.timeline') }}</h2>
      <UIcon name="i-lucide-chevron-down" class="size-5 text-muted transition-transform group-open:rotate-180" />
    </summary>
    <ol class="pb-6 text-sm">
      <li
        v-for="entry in timeline"
        :key="`${entry.event} ${entry.at}`"
        class="grid grid-cols-[6.5rem_1fr] gap-x-4 py-1.5 sm:grid-cols-[7rem_9rem_1fr]"
      >
        <time :datetime="entry.at" class="figures text-muted">{{ time(entry.at) }}</time>
        <span class="text-toned max-sm:hidden">{{ $t(`orders.service.${entry.service}`) }}</span>
        <span>{{ nameOf(entry.event) }}</span>
      </li>
    </ol>
  </details>
</template>
