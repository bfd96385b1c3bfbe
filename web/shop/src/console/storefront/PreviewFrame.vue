<script setup lang="ts">
import { useElementSize, useEventListener } from '@vueuse/core'
import { computed, ref, useTemplateRef, watch } from 'vue'

/** The storefront at a device's width, scaled to fit. It is sent `message`, as JSON, because reactive objects cannot be posted. */
const props = defineProps<{ src: string; message?: string; failed?: boolean }>()

const DEVICES = {
  desktop: { icon: 'i-lucide-monitor', width: 1200 },
  phone: { icon: 'i-lucide-smartphone', width: 390 },
}

const frame = useTemplateRef('frame')
const room = useElementSize(useTemplateRef('stage'))
const device = ref<keyof typeof DEVICES>(window.innerWidth < 640 ? 'phone' : 'desktop')
const style = computed(() => {
  const { width } = DEVICES[device.value]
  const scale = Math.min(1, room.width.value / width) || 1
  return { width: `${width}px`, height: `${100 / scale}%`, transform: `translateX(-50%) scale(${scale})` }
})

const send = () => props.message && frame.value?.contentWindow?.postMessage(JSON.parse(props.message), location.origin)

watch(() => props.message, send)
useEventListener(
  'message',
  ({ source, data }) => source === frame.value?.contentWindow && data?.type === 'preview-ready' && send(),
)
</script>

<template>
  <section
    :aria-label="$t('consolePages.preview')"
    class="flex min-w-0 flex-col overflow-hidden rounded-md border border-accented bg-muted"
  >
    <div class="flex justify-center gap-1 border-b border-default p-1.5">
      <UButton
        v-for="({ icon }, name) in DEVICES"
        :key="name"
        :icon="icon"
        size="sm"
        color="neutral"
        :variant="device === name ? 'outline' : 'ghost'"
        :aria-pressed="device === name"
        @click="device = name"
      >
        {{ $t(`consoleStorefront.${name}`) }}
      </UButton>
    </div>
    <p v-if="failed" role="alert" class="bg-default px-3 py-2 text-sm text-error">
      {{ $t('consoleStorefront.previewFailed') }}
    </p>
    <div ref="stage" class="relative min-h-0 flex-1 overflow-clip">
      <iframe
        ref="frame"
        :src="src"
        :title="$t('consolePages.preview')"
        :style="style"
        class="absolute top-0 left-1/2 origin-top bg-default ring ring-default"
      />
    </div>
  </section>
</template>
