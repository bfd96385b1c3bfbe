<script setup lang="ts">
import { computed } from 'vue'
import type { Gantt, Lane } from './gantt'

/** Lines from each event to the services that handled it. */
const props = defineProps<{
  gantt: Gantt
  lanes: readonly (Lane & { top: number })[]
  rowHeight: number
  padding: number
  /** The index of the highlighted event; -1 for none. */
  selected: number
}>()

const DOT_RADIUS = 3

interface Link {
  event: number
  x: number
  from: number
  to: number
}

const dots = computed(() =>
  props.lanes.flatMap((lane) => lane.marks.map((mark) => ({ ...mark, y: lane.top + props.padding / 2 }))),
)

const links = computed(() =>
  props.lanes.flatMap((lane) =>
    lane.bars.flatMap((bar): Link[] => {
      const dot = dots.value.find((candidate) => candidate.event === bar.event)
      if (!dot) return []
      return [
        {
          event: bar.event,
          x: bar.left,
          from: dot.y,
          to: lane.top + props.padding + (bar.row + 0.4) * props.rowHeight,
        },
      ]
    }),
  ),
)
</script>

<template>
  <svg class="pointer-events-none absolute inset-0 size-full overflow-visible" aria-hidden="true">
    <line
      v-for="(link, index) in links"
      :key="index"
      :x1="link.x"
      :x2="link.x"
      :y1="link.from"
      :y2="link.to"
      :class="link.event === selected ? 'stroke-(--ui-primary)' : 'stroke-(--ui-border-accented)'"
      :stroke-width="link.event === selected ? 2 : 1"
    />
    <circle
      v-for="dot in dots"
      :key="dot.event"
      :cx="dot.left"
      :cy="dot.y"
      :r="dot.event === selected ? DOT_RADIUS + 1 : DOT_RADIUS"
      :class="dot.event === selected ? 'fill-(--ui-primary)' : 'fill-(--ui-text-muted)'"
    />
  </svg>
</template>
