<script setup lang="ts">
import type { RouteLocationRaw } from 'vue-router'
import ConsoleLink from '../access/ConsoleLink.vue'

/** A link that covers its whole row. Other controls in the row need `relative z-10`. `code` is for an order's number. */
defineProps<{ to: RouteLocationRaw; code?: boolean }>()
</script>

<template>
  <ConsoleLink
    :to="to"
    class="font-medium text-highlighted after:absolute after:inset-0 hover:underline"
    :class="{ 'font-mono text-[0.8125rem] whitespace-nowrap': code }"
  >
    <slot />
  </ConsoleLink>
</template>
