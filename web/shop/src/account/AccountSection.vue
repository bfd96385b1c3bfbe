<script setup lang="ts">
/** A section of the account page: its title on the left, its controls on the right. */
defineProps<{ title: string; text: string }>()
</script>

<template>
  <section class="grid gap-x-10 gap-y-6 border-t border-default py-10 md:grid-cols-12">
    <div class="md:col-span-5">
      <h2 class="text-heading font-semibold text-highlighted">{{ title }}</h2>
      <p class="mt-2 max-w-[40ch] wrap-anywhere text-muted">{{ text }}</p>
    </div>
    <div class="md:col-span-5"><slot /></div>
  </section>
</template>
