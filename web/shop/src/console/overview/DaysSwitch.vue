<script setup lang="ts">
import { RouterLink } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'

/** Selects the number of days that the reports cover. */
defineProps<{ options: readonly number[]; current: number; to: (option: number) => RouteLocationRaw }>()
</script>

<template>
  <nav :aria-label="$t('consoleOverview.span')">
    <ul class="flex flex-wrap gap-1 rounded-md bg-elevated p-1 text-sm">
      <li v-for="option in options" :key="option">
        <RouterLink
          :to="to(option)"
          :aria-current="option === current ? 'true' : undefined"
          class="block rounded px-3 py-1"
          :class="option === current ? 'bg-default font-medium text-highlighted' : 'text-toned hover:text-highlighted'"
        >
          {{ $t('consoleOverview.days', option) }}
        </RouterLink>
      </li>
    </ul>
  </nav>
</template>
