<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import RichText from '@/ui/RichText.vue'
import { LinkedPageQuery } from './documents'

/** A content page, such as a size chart, that opens in place. One that has only sections is a link. */
const props = defineProps<{ slug: string; label: string }>()
const { data } = useQuery({ query: LinkedPageQuery, variables: computed(() => ({ slug: props.slug })) })
</script>

<template>
  <details v-if="data?.page?.html" class="group rounded-md border border-default px-4">
    <summary
      class="flex cursor-pointer items-center gap-2 py-3 font-semibold text-highlighted [&::-webkit-details-marker]:hidden"
    >
      {{ label }}
      <UIcon name="i-lucide-chevron-down" class="ml-auto size-4 shrink-0 text-muted group-open:rotate-180" />
    </summary>
    <RichText :html="data.page.html" class="pb-4" />
  </details>
  <RouterLink
    v-else-if="data?.page"
    :to="`/pages/${slug}`"
    class="block font-semibold text-highlighted underline underline-offset-4"
  >
    {{ label }}
  </RouterLink>
</template>
