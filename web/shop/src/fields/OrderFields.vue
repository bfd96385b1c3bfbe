<script setup lang="ts">
import { fieldText } from './fieldValue'

defineProps<{ fields?: readonly { key: string; label: string; type: string; text: string }[] }>()
</script>

<template>
  <dl v-if="fields?.length" class="space-y-4 wrap-anywhere">
    <div v-for="field in fields" :key="field.key">
      <dt class="text-sm text-muted">{{ field.label }}</dt>
      <dd class="mt-1 whitespace-pre-line">{{ fieldText(field.type, field.text) }}</dd>
    </div>
  </dl>
</template>
