<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core'
import { nextTick, onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue'
import { useTheme } from '@/app/theme/useTheme'
import { barOption, initChart, readPalette } from './chart'
import type { BarSeries, Chart } from './chart'

/** A bar chart over time in the theme's colours, with the same figures in a table below. */
const props = defineProps<BarSeries & { title: string; labelHeader: string }>()

const { isDark } = useTheme()
const box = useTemplateRef('box')
const chart = shallowRef<Chart>()

function draw() {
  const { labels, values, format, axis } = props
  chart.value?.setOption(barOption({ labels, values, format, axis }, readPalette()))
}

onMounted(() => {
  if (!box.value) return
  chart.value = initChart(box.value)
  draw()
})
onBeforeUnmount(() => chart.value?.dispose())
useResizeObserver(box, () => chart.value?.resize())
watch(() => [props.labels, props.values, props.format], draw)
// The theme's class is set by another watcher: the colours are read after it.
watch(isDark, () => void nextTick(draw))
</script>

<template>
  <figure>
    <figcaption class="mb-1 text-sm font-medium text-muted">{{ title }}</figcaption>
    <div ref="box" class="h-44 w-full" aria-hidden="true" />
    <details class="mt-1 text-sm">
      <summary class="w-fit cursor-pointer rounded text-xs text-muted hover:text-highlighted">
        {{ $t('consoleOverview.asTable') }}
      </summary>
      <div class="mt-2 max-h-60 overflow-y-auto" tabindex="0" role="region" :aria-label="title">
        <table class="w-full max-w-sm">
          <caption class="sr-only">{{ title }}</caption>
          <thead class="text-left text-xs text-muted">
            <tr>
              <th scope="col" class="py-1 font-medium">{{ labelHeader }}</th>
              <th scope="col" class="py-1 text-right font-medium">{{ title }}</th>
            </tr>
          </thead>
          <tbody class="divide-y divide-(--ui-border-muted)">
            <tr v-for="(label, index) in labels" :key="label">
              <th scope="row" class="py-1 text-left font-normal">{{ label }}</th>
              <td class="figures py-1 text-right">{{ format(values[index] ?? 0) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </details>
  </figure>
</template>
