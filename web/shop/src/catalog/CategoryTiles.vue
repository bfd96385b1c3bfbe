<script setup lang="ts">
import { RouterLink } from 'vue-router'
import ProductImage from '@/ui/ProductImage.vue'
import { categoryLink } from './categoryLink'
import { useDepartmentText } from './useDepartmentText'

/** Links to categories, each with its image: as tiles, or `compact` as rows. */
defineProps<{
  categories: readonly { name: string; slug: string; imageUrl: string | null; coverUrl: string | null }[]
  compact?: boolean
}>()
const { departmentText, departmentLang } = useDepartmentText()
</script>

<template>
  <ul
    class="category-tiles grid"
    :class="
      compact
        ? 'grid-cols-1 border-t border-default md:grid-cols-2 md:gap-x-10 lg:grid-cols-3'
        : 'grid-cols-2 gap-x-4 gap-y-8 sm:grid-cols-3 sm:gap-x-6 lg:grid-cols-[repeat(var(--columns),minmax(0,1fr))]'
    "
    :style="{ '--columns': categories.length > 6 ? 5 : Math.max(categories.length, 3) }"
  >
    <li v-for="{ name, slug, imageUrl, coverUrl } in categories" :key="slug">
      <RouterLink
        :to="categoryLink(slug)"
        class="group flex"
        :class="compact ? 'h-full items-center gap-5 border-b border-default py-4' : 'flex-col gap-3'"
      >
        <ProductImage
          :src="coverUrl"
          :size="compact ? 'thumbnail' : 'card'"
          class="shrink-0 rounded-md"
          :class="[compact ? 'size-16 md:size-20' : 'w-full', { 'object-cover!': imageUrl }]"
        />
        <span
          :lang="departmentLang(name)"
          class="flex grow items-center justify-between gap-2 font-heading font-semibold wrap-anywhere text-highlighted group-hover:text-primary"
          :class="compact ? 'text-xl md:text-2xl' : 'text-lg leading-snug'"
        >
          {{ departmentText(name) }}
          <UIcon
            name="i-lucide-arrow-right"
            class="size-5 shrink-0 text-dimmed transition-transform group-hover:translate-x-1 group-hover:text-primary"
          />
        </span>
      </RouterLink>
    </li>
  </ul>
</template>
