<script setup lang="ts">
import type { MetadataItem } from './metadata'

/** Metadata as plain text. A value stays in its own column, so that its further lines cannot pass for other entries. */
defineProps<{ entries: readonly MetadataItem[] }>()
</script>

<template>
  <dl v-if="entries.length > 0" class="text-sm [overflow-wrap:anywhere]">
    <div v-for="{ key, value, label, text } in entries" :key="key" class="flex gap-1">
      <!-- prettier-ignore -->
      <dt class="max-w-3/5 shrink-0 text-muted"><bdi>{{ label ?? key }}</bdi>:</dt>
      <dd class="min-w-0 whitespace-pre-line">
        <bdi>{{ text ?? value }}</bdi>
      </dd>
    </div>
  </dl>
</template>
