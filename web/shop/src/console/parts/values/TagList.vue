<script setup lang="ts">
defineProps<{ tags: readonly string[] | null }>()
</script>

<template>
  <ul v-if="tags?.length" class="flex flex-wrap gap-1">
    <li v-for="tag in tags" :key="tag" class="max-w-full truncate rounded bg-elevated px-1.5 py-0.5 text-xs text-toned">
      {{ tag }}
    </li>
  </ul>
</template>
