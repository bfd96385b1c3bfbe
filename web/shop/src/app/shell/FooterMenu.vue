<script setup lang="ts">
import { computed } from 'vue'
import SiteLink from '@/ui/SiteLink.vue'
import type { MenuItem } from './useMenus'

/** An item with links below it is a column. The other items share one, under `title`. */
const props = defineProps<{ title: string; items: readonly MenuItem[] }>()

const LONGEST_COLUMN = 6

const columns = computed((): MenuItem[] => {
  const shared = { title: props.title, url: '', items: props.items.filter(({ items }) => items.length === 0) }
  return [shared, ...props.items].filter(({ items }) => items.length > 0)
})
</script>

<template>
  <nav
    :aria-label="title"
    class="grid grid-cols-[repeat(auto-fit,minmax(8rem,1fr))] content-start gap-8 text-sm wrap-anywhere"
  >
    <div v-for="(column, index) in columns" :key="index">
      <h2 :lang="column.lang" class="font-sans font-semibold text-highlighted">
        <SiteLink v-if="column.url" :url="column.url" class="hover:underline">{{ column.title }}</SiteLink>
        <template v-else>{{ column.title }}</template>
      </h2>
      <ul class="mt-4 gap-8" :class="{ 'columns-2': columns.length === 1 && column.items.length > LONGEST_COLUMN }">
        <li v-for="(link, position) in column.items" :key="position">
          <SiteLink
            :url="link.url"
            :lang="link.lang"
            class="inline-block py-1.5 text-toned hover:text-primary hover:underline"
          >
            {{ link.title }}
          </SiteLink>
        </li>
      </ul>
    </div>
  </nav>
</template>
