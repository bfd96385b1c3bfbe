<script setup lang="ts">
/** A parcel's carrier and tracking link, in the storefront and the console. */
defineProps<{ tracking: { carrier: string; number: string; url: string | null } }>()
</script>

<template>
  <p class="break-words">
    {{ tracking.carrier }}
    <a v-if="tracking.url" :href="tracking.url" rel="noreferrer" class="text-primary underline">
      {{ tracking.number }}
    </a>
    <template v-else>{{ tracking.number }}</template>
  </p>
</template>
