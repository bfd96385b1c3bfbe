<script setup lang="ts">
import { useTimes } from './useTimes'

/** A relative time, with the exact time on hover. */
defineProps<{ at: string }>()
const { ago, full } = useTimes()
</script>

<template>
  <time :datetime="at" :title="full(at)" class="whitespace-nowrap">{{ ago(at) }}</time>
</template>
