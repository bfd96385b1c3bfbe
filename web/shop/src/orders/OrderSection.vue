<script setup lang="ts">
import { useId } from 'vue'

/** A titled list on an order's page. The default slot holds its `li` elements. */
defineProps<{ title: string }>()
const id = useId()
</script>

<template>
  <section :aria-labelledby="id" class="[overflow-wrap:anywhere]">
    <h2 :id="id" class="text-heading font-semibold text-highlighted">{{ title }}</h2>
    <ul class="divide-y divide-default">
      <slot />
    </ul>
    <slot name="below" />
  </section>
</template>
