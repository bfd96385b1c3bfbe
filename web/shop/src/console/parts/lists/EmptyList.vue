<script setup lang="ts">
import type { Empty } from './table'

defineProps<{ empty: Empty }>()
</script>

<template>
  <p v-if="typeof empty === 'string'" class="border-t border-default py-10 text-muted">{{ empty }}</p>
  <div v-else class="border-t border-default py-10">
    <p class="font-semibold text-highlighted">{{ empty.title }}</p>
    <p v-if="empty.text" class="mt-1 max-w-prose text-sm text-muted">{{ empty.text }}</p>
  </div>
</template>
