<script setup lang="ts">
import type { MetadataItem } from './metadata'

/** Metadata as plain text, one entry a line. Renders nothing if there is none. */
defineProps<{ entries: readonly MetadataItem[] }>()
</script>

<template>
  <dl v-if="entries.length > 0" class="text-sm [overflow-wrap:anywhere]">
    <div v-for="{ key, value, label, text } in entries" :key="key">
      <!-- prettier-ignore -->
      <dt class="mr-1 inline text-muted"><bdi>{{ label ?? key }}</bdi>:</dt>
      <dd class="inline whitespace-pre-line">
        <bdi>{{ text ?? value }}</bdi>
      </dd>
    </div>
  </dl>
</template>
