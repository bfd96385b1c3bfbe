<script setup lang="ts">
import type { RouteLocationAsRelativeGeneric } from 'vue-router'
import { usePageTurns } from './usePageTurns'

/** Pagination links for a forward-only list. */
const props = defineProps<{
  after: string
  next: string | null | undefined
  pageAt: (after: string) => RouteLocationAsRelativeGeneric
  label: string
  texts: { first: string; previous: string; next: string }
  size?: 'sm'
}>()
const { first, previous, next: following } = usePageTurns(
  () => props.after,
  () => props.next,
  (after) => props.pageAt(after),
)
</script>

<template>
  <nav v-if="first || previous || following" :aria-label="label" class="flex flex-wrap items-center gap-2">
    <UButton v-if="first" :to="first" color="neutral" variant="ghost" icon="i-lucide-arrow-left-to-line" :size="size">
      {{ texts.first }}
    </UButton>
    <UButton v-if="previous" :to="previous" color="neutral" variant="outline" icon="i-lucide-arrow-left" :size="size">
      {{ texts.previous }}
    </UButton>
    <UButton
      v-if="following"
      :to="following"
      class="ml-auto"
      color="neutral"
      variant="outline"
      trailing-icon="i-lucide-arrow-right"
      :size="size"
    >
      {{ texts.next }}
    </UButton>
  </nav>
</template>
