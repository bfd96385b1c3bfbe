<script setup lang="ts">
/** Skeleton lines, so that figures do not show as zero while they load. */
defineProps<{ count: number }>()
</script>

<template>
  <div class="space-y-2 py-1" aria-hidden="true">
    <USkeleton v-for="index in count" :key="index" class="h-6 w-full" />
  </div>
</template>
