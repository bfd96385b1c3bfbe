<script setup lang="ts">
import PanelLink from './PanelLink.vue'

/** The rows of an app's panel, as text. */
defineProps<{ rows: readonly { label: string; value: string | null; url: string | null }[] }>()
</script>

<template>
  <ul v-if="rows.length > 0" class="space-y-1.5 wrap-anywhere">
    <li v-for="({ label, value, url }, index) in rows" :key="index" class="flex flex-wrap justify-between gap-x-4">
      <span v-if="value || !url" :class="{ 'text-muted': value }">{{ label }}</span>
      <PanelLink v-if="url" :url="url">{{ value ?? label }}</PanelLink>
      <span v-else-if="value" class="font-medium text-highlighted">{{ value }}</span>
    </li>
  </ul>
</template>
