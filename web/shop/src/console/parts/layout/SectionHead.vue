<script setup lang="ts">
/** A section's heading, with a slot beside it. */
defineProps<{ title: string; count?: number }>()
</script>

<template>
  <div class="mb-3 flex flex-wrap items-baseline justify-between gap-x-4 gap-y-2">
    <h2 class="font-semibold text-highlighted">
      {{ title }}
      <span v-if="count !== undefined" class="figures ml-1 font-normal text-muted">{{ count }}</span>
    </h2>
    <slot />
  </div>
</template>
