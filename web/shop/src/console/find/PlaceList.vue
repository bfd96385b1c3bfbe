<script setup lang="ts">
import { RouterLink } from 'vue-router'
import AttentionCount from '../parts/values/AttentionCount.vue'
import { useProblems } from '../status/useStatus'
import type { Place } from './places'

defineProps<{ places: Place[] }>()
const { urgentCount } = useProblems()
</script>

<template>
  <ul class="grid gap-2 text-sm sm:grid-cols-2 xl:grid-cols-3">
    <li
      v-for="{ id, to, icon, title, text } in places"
      :key="to"
      class="relative flex gap-3 rounded-md border border-default p-3 hover:bg-muted"
    >
      <UIcon :name="icon" class="mt-0.5 size-5 shrink-0 text-muted" />
      <div class="min-w-0 flex-1">
        <RouterLink :to="to" class="font-medium text-highlighted after:absolute after:inset-0">{{ title }}</RouterLink>
        <p class="text-muted">{{ text }}</p>
      </div>
      <AttentionCount v-if="id === 'system' && urgentCount > 0" :count="urgentCount" class="self-start" />
    </li>
  </ul>
</template>
