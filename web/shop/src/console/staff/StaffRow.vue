<script setup lang="ts">
import ConsoleLink from '../parts/access/ConsoleLink.vue'

/** A member, invitation or role. The buttons are grouped under its name for screen readers. */
defineProps<{ name: string; userId?: string }>()
</script>

<template>
  <li class="flex flex-wrap items-center gap-x-6 gap-y-2 py-3 text-sm">
    <div class="min-w-0 grow basis-64 wrap-anywhere">
      <p class="font-medium text-highlighted">
        <ConsoleLink
          v-if="userId"
          :to="{ name: 'console-customer', params: { id: userId } }"
          class="text-primary hover:underline"
        >
          {{ name }}
        </ConsoleLink>
        <template v-else>{{ name }}</template>
      </p>
      <p class="text-muted"><slot /></p>
    </div>
    <div v-if="$slots.actions" role="group" :aria-label="name" class="flex flex-wrap gap-2">
      <slot name="actions" />
    </div>
  </li>
</template>
