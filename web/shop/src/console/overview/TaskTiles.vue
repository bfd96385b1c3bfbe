<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import { useTasks } from './useTasks'

/** The open work in numbers; each leads to its list. */
const { number } = useFormat()
const tasks = useTasks()
</script>

<template>
  <ul class="flex flex-wrap gap-px overflow-hidden rounded-md border border-default bg-(--ui-border)">
    <li v-for="task in tasks" :key="task.name" class="grow basis-36 bg-default">
      <RouterLink :to="task.to" class="flex h-full flex-col gap-1 p-4 hover:bg-muted focus-visible:-outline-offset-2">
        <span class="flex-1 text-sm text-muted">{{ $t(`consoleOverview.tasks.${task.name}`) }}</span>
        <span
          v-if="task.count !== undefined"
          class="text-heading font-semibold"
          :class="task.count > 0 ? 'text-highlighted' : 'text-muted'"
        >
          {{ number(task.count) + (task.hasMore ? '+' : '') }}
        </span>
        <span v-else-if="task.hasFailed" class="text-sm leading-8 text-warning">
          {{ $t('consoleOverview.tasks.unknown') }}
        </span>
        <USkeleton v-else class="h-8 w-12" />
      </RouterLink>
    </li>
  </ul>
</template>
