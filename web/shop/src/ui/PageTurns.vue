<script setup lang="ts">
import type { RouteLocationAsRelativeGeneric } from 'vue-router'
import PlainButton from './PlainButton.vue'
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
const {
  first,
  previous,
  next: following,
} = usePageTurns(
  () => props.after,
  () => props.next,
  (after) => props.pageAt(after),
)
</script>

<template>
  <nav v-if="first || previous || following" :aria-label="label" class="flex flex-wrap items-center gap-2">
    <PlainButton v-if="first" :to="first" variant="ghost" icon="i-lucide-arrow-left-to-line" :size="size">
      {{ texts.first }}
    </PlainButton>
    <PlainButton v-if="previous" :to="previous" variant="outline" icon="i-lucide-arrow-left" :size="size">
      {{ texts.previous }}
    </PlainButton>
    <PlainButton
      v-if="following"
      :to="following"
      class="ml-auto"
      variant="outline"
      trailing-icon="i-lucide-arrow-right"
      :size="size"
    >
      {{ texts.next }}
    </PlainButton>
  </nav>
</template>
