<script setup lang="ts">
import { computed } from 'vue'
import { localLink } from '@/app/i18n/preferred'

/**
 * Formatted text. This is the only component that renders HTML: pass it nothing but `descriptionHtml` or a
 * page's or section's `html`, which the server has sanitised, or HTML that passes `isBasicHtml`.
 */
const props = defineProps<{ html: string }>()
const linked = computed(() => props.html.replace(/(<a href=")([^"]*)/g, (_, start: string, url: string) => start + localLink(url)))
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html -->
  <div class="rich-text" v-html="linked" />
</template>
