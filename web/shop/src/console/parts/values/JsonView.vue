<script setup lang="ts">
import { useClipboard } from '@vueuse/core'
import { computed } from 'vue'
import QuietButton from '../buttons/QuietButton.vue'
import { tokens } from './json'

/** Indented JSON that can be copied. Invalid JSON is shown unchanged. */
const props = defineProps<{ text: string; label: string }>()
const { copy, copied } = useClipboard({ legacy: true })

const CLASSES = {
  key: 'text-highlighted',
  string: 'text-primary',
  literal: 'text-info',
  plain: 'text-muted',
} as const

const parts = computed(() => tokens(props.text))
</script>

<template>
  <div class="relative">
    <pre
      tabindex="0"
      role="region"
      :aria-label="label"
      class="max-h-[28rem] overflow-auto rounded-md bg-muted p-4 pr-12 text-[0.8125rem] leading-relaxed whitespace-pre-wrap [overflow-wrap:anywhere]"
    ><code><span v-for="(part, index) in parts" :key="index" :class="CLASSES[part.kind]">{{ part.text }}</span></code></pre>
    <QuietButton
      class="absolute top-2 right-2"
      size="sm"
      :icon="copied ? 'i-lucide-check' : 'i-lucide-copy'"
      :aria-label="copied ? $t('console.copied') : $t('console.copy', { what: label })"
      @click="copy(text)"
    />
  </div>
</template>
