<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core'
import { computed, nextTick, onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue'
import { useTheme } from '@/app/theme/useTheme'
import { useShop } from '@/shop/useShop'
import { barOption, initChart, readPalette } from './chart'
import type { BarSeries, Chart } from './chart'

/** A bar chart over time in the theme's colours, with the same figures in a table below. */
const props = defineProps<BarSeries & { title: string; unit: 'day' | 'hour' }>()

const { isDark } = useTheme()
const { shop } = useShop()
/** Bars that only the earlier period has get its dates, in brackets. */
const allLabels = computed(() => [
  ...props.labels,
  ...(props.earlier?.labels.slice(props.labels.length).map((label) => `(${label})`) ?? []),
])
const textOf = (value?: number) => (value === undefined ? '–' : props.format(value))
const box = useTemplateRef('box')
const chart = shallowRef<Chart>()

function draw() {
  chart.value?.setOption(barOption({ ...props, labels: allLabels.value }, readPalette()), { replaceMerge: 'series' })
}

onMounted(() => {
  if (!box.value) return
  chart.value = initChart(box.value)
  draw()
})
onBeforeUnmount(() => chart.value?.dispose())
useResizeObserver(box, () => chart.value?.resize())
watch(() => [allLabels.value, props.values, props.earlier, props.format], draw)
// The theme's class is set by another watcher: the colours are read after it.
watch(isDark, () => void nextTick(draw))
</script>

<template>
  <figure>
    <figcaption class="mb-1 flex justify-between gap-4 text-sm font-medium text-muted">
      {{ title }}
      <span v-if="earlier" class="flex items-center gap-1.5 font-normal">
        <span class="size-2.5 bg-(--ui-text-dimmed)" />
        {{ earlier.name }}
      </span>
    </figcaption>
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
              <th scope="col" class="py-1 font-medium">{{ $t(`consoleOverview.${unit}`, { zone: shop.timeZone }) }}</th>
              <th scope="col" class="py-1 text-right font-medium">{{ title }}</th>
              <th v-if="earlier" scope="col" class="py-1 text-right font-medium">{{ earlier.name }}</th>
            </tr>
          </thead>
          <tbody class="divide-y divide-(--ui-border-muted)">
            <tr v-for="(label, index) in allLabels" :key="index">
              <th scope="row" class="py-1 text-left font-normal">{{ label }}</th>
              <td class="figures py-1 text-right">{{ textOf(values[index]) }}</td>
              <td v-if="earlier" class="figures py-1 text-right">{{ textOf(earlier.values[index]) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </details>
  </figure>
</template>
