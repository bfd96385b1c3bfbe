<script setup lang="ts">
import { useElementSize } from '@vueuse/core'
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useTimes } from '../parts/time/useTimes'
import { layoutGantt } from './gantt'
import type { Bar } from './gantt'
import GanttLinks from './GanttLinks.vue'
import { lookOfDelivery } from './outcomes'
import type { SagaEvent } from './useOrders'

/**
 * A saga chart with a lane per service and a bar per delivery, from recording to handling. It is one tab stop, and the
 * arrow keys move between bars in time order.
 */
const props = defineProps<{ events: readonly SagaEvent[]; selected: string | null }>()
const emit = defineEmits<{ select: [eventId: string] }>()
const { t, te } = useI18n()
const { duration } = useTimes()

const ROW_HEIGHT = 24
const LANE_PADDING = 10
const NARROWEST_TRACK = 620

const BAR_CLASSES = {
  good: 'bg-primary/25 border-primary',
  busy: 'bg-info/15 border-info border-dashed',
  warning: 'bg-warning/20 border-warning border-dashed',
  bad: 'bg-error/25 border-error',
  quiet: 'bg-accented border-accented',
} as const

const track = useTemplateRef('track')
const { width: trackWidth } = useElementSize(track)
const gantt = computed(() => layoutGantt(props.events, Math.max(trackWidth.value, NARROWEST_TRACK)))

/** Each lane with its vertical offset. */
const lanes = computed(() => {
  let top = 0
  return gantt.value.lanes.map((lane) => {
    const height = lane.rows * ROW_HEIGHT + 2 * LANE_PADDING
    const placed = { ...lane, top, height }
    top += height
    return placed
  })
})
const height = computed(() => lanes.value.reduce((sum, lane) => sum + lane.height, 0))

const barTop = (bar: Bar) => LANE_PADDING + bar.row * ROW_HEIGHT
const keyOf = (bar: Bar) => `${bar.event}-${bar.delivery}`
const eventOf = (bar: Bar) => props.events[bar.event]
const deliveryOf = (bar: Bar) => eventOf(bar)?.deliveries[bar.delivery]
const lookOf = (bar: Bar) => lookOfDelivery(deliveryOf(bar)?.outcome ?? '')
const isSelected = (bar: Bar) => eventOf(bar)?.eventId === props.selected

function describe(bar: Bar): string {
  const [event, delivery] = [eventOf(bar), deliveryOf(bar)]
  if (!event || !delivery) return ''
  const outcome = `consoleOrders.delivery.${delivery.outcome}`
  return t('consoleOrders.gantt.bar', {
    event: event.eventType,
    from: event.service,
    to: delivery.service,
    outcome: te(outcome) ? t(outcome) : delivery.outcome,
    delay: delivery.delayMs === null ? '–' : duration(delivery.delayMs),
    attempts: delivery.attempts,
  })
}

const inTime = computed(() =>
  lanes.value.flatMap((lane) => lane.bars).sort((a, b) => a.event - b.event || a.delivery - b.delivery),
)
const focused = ref<string | null>(null)
const tabStop = computed(() => {
  const known = inTime.value.find((bar) => keyOf(bar) === focused.value) ?? inTime.value.find(isSelected)
  return known ? keyOf(known) : inTime.value[0] && keyOf(inTime.value[0])
})

const STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }

async function move(event: KeyboardEvent) {
  const at = inTime.value.findIndex((bar) => keyOf(bar) === tabStop.value)
  const last = inTime.value.length - 1
  const to = event.key === 'Home' ? 0 : event.key === 'End' ? last : at + (STEPS[event.key] ?? NaN)
  const next = inTime.value[Math.min(Math.max(to, 0), last)]
  if (!next) return
  event.preventDefault()
  focused.value = keyOf(next)
  await nextTick()
  track.value?.querySelector<HTMLElement>(`[data-bar="${keyOf(next)}"]`)?.focus()
}
</script>

<template>
  <!-- A focused bar scrolls into view beside the lane names, not under them. -->
  <div class="scroll-pl-22 overflow-x-auto rounded-md border border-default sm:scroll-pl-28">
    <div class="min-w-[46rem]">
      <div class="flex h-7 border-b border-default text-xs text-muted" aria-hidden="true">
        <div class="sticky left-0 z-10 w-22 shrink-0 bg-default sm:w-28" />
        <div class="relative min-w-0 flex-1">
          <span
            v-for="tick in gantt.ticks"
            :key="tick.left"
            class="figures absolute top-1.5 -translate-x-1/2 first:translate-x-0"
            :style="{ left: `${tick.left}px` }"
          >
            {{ duration(tick.ms) }}
          </span>
          <span
            v-for="fold in gantt.folds"
            :key="`fold-${fold.left}`"
            class="absolute inset-y-0 grid place-items-center truncate bg-elevated px-1"
            :style="{ left: `${fold.left}px`, width: `${fold.width}px` }"
          >
            {{ duration(fold.ms) }}
          </span>
        </div>
      </div>
      <div class="flex">
        <!-- The lane names stay visible while the chart scrolls sideways. -->
        <div class="sticky left-0 z-10 w-22 shrink-0 bg-default sm:w-28" aria-hidden="true">
          <div
            v-for="lane in lanes"
            :key="lane.service"
            class="border-b border-muted px-3 py-3 text-sm font-medium text-highlighted last:border-b-0 sm:px-4"
            :style="{ height: `${lane.height}px` }"
          >
            {{ lane.service }}
          </div>
        </div>
        <div
          ref="track"
          role="listbox"
          :aria-label="$t('consoleOrders.gantt.label')"
          class="relative min-w-0 flex-1"
          :style="{ height: `${height}px` }"
          @keydown="move"
        >
          <div
            v-for="tick in gantt.ticks"
            :key="tick.left"
            class="absolute inset-y-0 border-l border-muted"
            :style="{ left: `${tick.left}px` }"
            role="presentation"
          />
          <div
            v-for="fold in gantt.folds"
            :key="`fold-${fold.left}`"
            class="absolute inset-y-0 bg-elevated/70"
            :style="{ left: `${fold.left}px`, width: `${fold.width}px` }"
            role="presentation"
          />
          <GanttLinks
            :gantt="gantt"
            :lanes="lanes"
            :row-height="ROW_HEIGHT"
            :padding="LANE_PADDING"
            :selected="events.findIndex((event) => event.eventId === selected)"
          />
          <div
            v-for="lane in lanes"
            :key="lane.service"
            role="group"
            :aria-label="lane.service"
            class="absolute inset-x-0 border-b border-muted last:border-b-0"
            :style="{ top: `${lane.top}px`, height: `${lane.height}px` }"
          >
            <div
              v-for="bar in lane.bars"
              :key="keyOf(bar)"
              role="option"
              :data-bar="keyOf(bar)"
              :aria-selected="isSelected(bar)"
              :aria-label="describe(bar)"
              :title="describe(bar)"
              :tabindex="keyOf(bar) === tabStop ? 0 : -1"
              class="group absolute flex h-5 cursor-pointer items-center rounded"
              :class="bar.label === 'before' ? '-translate-x-full flex-row-reverse' : ''"
              :style="{
                top: `${barTop(bar)}px`,
                left: `${bar.label === 'before' ? bar.left + bar.width : bar.left}px`,
              }"
              @click="emit('select', eventOf(bar)?.eventId ?? '')"
              @keydown.enter.space.prevent="emit('select', eventOf(bar)?.eventId ?? '')"
              @focus="focused = keyOf(bar)"
            >
              <span
                class="h-3.5 shrink-0 rounded-sm border"
                :class="[BAR_CLASSES[lookOf(bar).tone], { 'rounded-r-none border-r-0': bar.isOpen }]"
                :style="{ width: `${bar.width}px` }"
              />
              <span
                class="mx-0.5 flex items-center gap-1 rounded px-1 text-xs whitespace-nowrap"
                :class="[
                  bar.label === 'inside' ? 'absolute left-0.5 bg-default leading-3' : 'bg-default/85 leading-5',
                  isSelected(bar)
                    ? 'font-semibold text-primary underline underline-offset-2'
                    : 'text-toned group-hover:text-highlighted',
                ]"
              >
                <UIcon v-if="lookOf(bar).tone !== 'good'" :name="lookOf(bar).icon" class="size-3.5" />
                {{ eventOf(bar)?.eventType }}
                <span v-if="(deliveryOf(bar)?.attempts ?? 0) > 1" class="figures text-warning">
                  ×{{ deliveryOf(bar)?.attempts }}
                </span>
              </span>
            </div>
          </div>
        </div>
      </div>
    </div>
  </div>
</template>
