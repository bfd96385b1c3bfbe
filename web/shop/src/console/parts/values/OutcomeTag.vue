<script setup lang="ts">
import type { Tone } from './tones'
import { TONE_CLASSES } from './tones'

/** A status as an icon and a word, never by colour alone. */
defineProps<{ text: string; icon: string; tone: Tone }>()
</script>

<template>
  <span class="inline-flex items-baseline gap-1.5 font-medium whitespace-nowrap" :class="TONE_CLASSES[tone]">
    <UIcon :name="icon" class="size-4 shrink-0 self-center" />
    {{ text }}
  </span>
</template>
