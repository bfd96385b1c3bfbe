<script setup lang="ts">
defineProps<{ title: string }>()
</script>

<template>
  <section class="space-y-4 border-t border-default pt-5">
    <h2 class="font-semibold text-highlighted">{{ title }}</h2>
    <slot />
  </section>
</template>
