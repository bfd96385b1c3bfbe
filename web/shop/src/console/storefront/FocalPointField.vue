<script setup lang="ts">
import { computed } from 'vue'
import { SIZES, srcsetOf } from '@/ui/imageSizes'
import type { SectionForm } from './sectionForm'

/** The point of an image that every crop keeps. It is set by a click, or with the two sliders. */
defineProps<{ src: string }>()
const point = defineModel<SectionForm['focalPoint']>({ required: true })

const AXES = ['x', 'y'] as const
const shown = computed(() => point.value ?? { x: 50, y: 50 })
const percent = (share: number) => Math.round(Math.min(1, Math.max(0, share)) * 100)

function pick({ currentTarget, offsetX, offsetY }: MouseEvent) {
  const image = currentTarget as HTMLImageElement
  if (!image.closest(':disabled'))
    point.value = { x: percent(offsetX / image.width), y: percent(offsetY / image.height) }
}
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="font-medium text-default">{{ $t('consoleStorefront.focalPoint.title') }}</legend>
    <p class="text-muted">{{ $t('consoleStorefront.focalPoint.help') }}</p>
    <div class="relative w-fit">
      <img
        :src="src"
        :srcset="srcsetOf(src)"
        :sizes="SIZES.card"
        alt=""
        class="max-h-64 cursor-crosshair rounded"
        @click="pick"
      />
      <span
        class="pointer-events-none absolute size-6 -translate-1/2 rounded-full border-2 border-white bg-black/30 ring-2 ring-black/60"
        :style="{ left: `${shown.x}%`, top: `${shown.y}%` }"
      />
    </div>
    <label v-for="axis in AXES" :key="axis" class="grid grid-cols-[6rem_1fr] items-center gap-2">
      {{ $t(`consoleStorefront.focalPoint.${axis}`) }}
      <input
        type="range"
        :value="shown[axis]"
        class="h-6 min-w-0 accent-primary"
        @input="point = { ...shown, [axis]: ($event.target as HTMLInputElement).valueAsNumber }"
      />
    </label>
  </fieldset>
</template>
