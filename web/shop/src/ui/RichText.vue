<script setup lang="ts">
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { localLink } from '@/app/i18n/preferred'

/**
 * Formatted text. This is the only component that renders HTML: pass it nothing but `descriptionHtml` or a
 * page's or section's `html`, which the server has sanitised, or HTML that passes `isBasicHtml`.
 * `verbatim` leaves links and videos as they are stored, for the editor.
 */
const props = defineProps<{ html: string; verbatim?: boolean }>()
const linked = computed(() =>
  props.html.replace(
    /(<a href=")([^"]*)/g,
    (_, start: string, url: string) => start + (props.verbatim ? url : localLink(url)),
  ),
)
const { t } = useI18n()
const root = useTemplateRef('root')

watchPostEffect(async () => {
  const text = root.value
  if (!props.html.includes('title="Video"') || !text || props.verbatim) return
  const { offerVideos } = await import('./videos')
  offerVideos(text, (provider) => t('ui.playVideo', { provider }))
})
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html -->
  <div ref="root" class="rich-text" v-html="linked" />
</template>
