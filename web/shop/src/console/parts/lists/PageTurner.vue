<script setup lang="ts">
import type { RouteLocationAsRelativeGeneric } from 'vue-router'
import PageTurns from '@/ui/PageTurns.vue'

/** Pagination links with the console's texts. */
defineProps<{
  after: string
  next: string | null | undefined
  pageAt: (after: string) => RouteLocationAsRelativeGeneric
}>()
</script>

<template>
  <PageTurns
    class="mt-4"
    size="sm"
    :after="after"
    :next="next"
    :page-at="pageAt"
    :label="$t('console.pagesOfList')"
    :texts="{ first: $t('console.firstPage'), previous: $t('console.previousPage'), next: $t('console.nextPage') }"
  />
</template>
