<script setup lang="ts">
/** A link from an app. The server allows only http and https. */
defineProps<{ url: string }>()
</script>

<template>
  <a
    :href="url"
    target="_blank"
    rel="noopener noreferrer"
    class="inline-block min-h-6 font-medium text-primary underline"
  >
    <slot />
  </a>
</template>
