<script setup lang="ts">
import { RouterLink } from 'vue-router'
import CategoryTiles from '@/catalog/CategoryTiles.vue'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()

/** More categories than fit one row are shown smaller. */
const MOST_TILES = 6
</script>

<template>
  <section v-if="section.categories.length > 0" class="page section">
    <div class="mb-8 flex items-baseline justify-between gap-4">
      <SectionIntro :section="section" :fallback="$t('catalog.categories')" />
      <RouterLink
        :to="{ name: 'categories' }"
        class="shrink-0 font-medium text-primary underline-offset-4 hover:underline"
      >
        {{ $t('catalog.list.allCategories') }}
      </RouterLink>
    </div>
    <CategoryTiles :categories="section.categories" :compact="section.categories.length > MOST_TILES" />
  </section>
</template>
