<script setup lang="ts">
import { useElementSize, useEventListener } from '@vueuse/core'
import { computed, ref, useTemplateRef, watch } from 'vue'
import type { PreviewMessage } from '@/sections/preview'
import type { SettingsForm } from '../settings/settingsForm'
import { isLink } from './links'
import type { SectionForm } from './sectionForm'
import { usePreview } from './useSections'

/** The storefront with the unsaved sections and theme, at a device's width and scaled to fit. */
const props = defineProps<{ slug: string; sections: readonly SectionForm[]; settings: SettingsForm; openId: string }>()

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

const visible = computed(() => props.sections.filter(({ hidden }) => !hidden))
const { resolved, page, isCurrent, error } = usePreview(props.slug, () => visible.value)

// As JSON, because reactive objects cannot be posted.
const message = computed(() => {
  const {
    'theme.fonts': fonts,
    'theme.corners': corners,
    'theme.announcement': text,
    'theme.announcementUrl': url,
  } = props.settings
  const theme = {
    fonts,
    corners,
    announcement: text.trim() || null,
    announcementUrl: isLink(url) ? url.trim() : null,
  } as PreviewMessage['theme']
  const index = visible.value.findIndex(({ id }) => id === props.openId)
  return JSON.stringify({
    type: 'preview',
    sections: resolved.value ?? [],
    theme,
    page: page.value,
    focus: index < 0 ? undefined : index,
  } satisfies PreviewMessage)
})

function send() {
  if (resolved.value && isCurrent.value)
    frame.value?.contentWindow?.postMessage(JSON.parse(message.value), location.origin)
}

watch([message, isCurrent], send)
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
    <p v-if="error" role="alert" class="bg-default px-3 py-2 text-sm text-error">
      {{ $t('consoleStorefront.previewFailed') }}
    </p>
    <div ref="stage" class="relative min-h-0 flex-1 overflow-clip">
      <iframe
        ref="frame"
        src="/preview"
        :title="$t('consolePages.preview')"
        :style="style"
        class="absolute top-0 left-1/2 origin-top bg-default ring ring-default"
      />
    </div>
  </section>
</template>
