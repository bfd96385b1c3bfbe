<script setup lang="ts">
/** The server's errors or warnings, which are in English. A long list scrolls. */
defineProps<{ messages: readonly string[]; label: string }>()
</script>

<template>
  <div class="mt-1 max-h-60 overflow-y-auto" tabindex="0" role="region" :aria-label="label">
    <ul lang="en" class="space-y-1 text-toned">
      <li v-for="(message, index) in messages" :key="index" class="[overflow-wrap:anywhere] first-letter:uppercase">
        {{ message }}
      </li>
    </ul>
  </div>
</template>
