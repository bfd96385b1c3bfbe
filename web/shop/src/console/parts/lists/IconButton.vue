<script setup lang="ts">
/** A small button for long lists, which renders much faster than a `UButton`. With `aria-disabled` it keeps the focus. */
defineProps<{ icon: string; label: string }>()
</script>

<template>
  <button
    type="button"
    :aria-label="label"
    :title="label"
    class="grid h-9 w-7 shrink-0 place-items-center rounded text-muted hover:bg-elevated hover:text-highlighted focus-visible:-outline-offset-2 disabled:invisible aria-disabled:*:opacity-30"
  >
    <UIcon :name="icon" class="size-4" />
  </button>
</template>
