<script setup lang="ts">
/**
 * Formatted text. This is the only component that renders HTML: pass it nothing but `descriptionHtml` or a
 * page's or section's `html`, which the server has sanitised.
 */
defineProps<{ html: string }>()
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html -->
  <div class="rich-text" v-html="html" />
</template>
