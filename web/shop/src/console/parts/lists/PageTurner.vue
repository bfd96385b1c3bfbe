<script setup lang="ts">
import PageTurns from '@/ui/PageTurns.vue'
import type { Paging } from './useFilters'

/** Pagination links with the console's texts. */
defineProps<{ paging: Paging; next: string | null | undefined }>()
</script>

<template>
  <PageTurns
    class="mt-4"
    size="sm"
    :after="paging.after ?? ''"
    :next="next"
    :page-at="paging.pageAt"
    :label="$t('console.pagesOfList')"
    :texts="{ first: $t('console.firstPage'), previous: $t('console.previousPage'), next: $t('console.nextPage') }"
  />
</template>
