<script setup lang="ts">
import { useClipboard } from '@vueuse/core'
import QuietButton from '../buttons/QuietButton.vue'

/** Shows the end of an id, and copies all of it. */
const props = defineProps<{ id: string; label: string; whole?: boolean }>()
const { copy, copied } = useClipboard({ legacy: true })

/** Enough characters to distinguish neighbouring ids. */
const ENDING = 8
</script>

<template>
  <span class="inline-flex items-center gap-1 align-middle">
    <code class="text-[0.8125rem]" :class="{ 'break-all': whole }" :title="id">
      {{ whole ? id : props.id.slice(-ENDING) }}
    </code>
    <QuietButton
      size="xs"
      :icon="copied ? 'i-lucide-check' : 'i-lucide-copy'"
      :aria-label="copied ? $t('console.copied') : $t('console.copy', { what: label })"
      class="relative z-10"
      @click="copy(id)"
    />
  </span>
</template>
