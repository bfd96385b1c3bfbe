<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import CategoryTiles from './CategoryTiles.vue'
import { useTopCategories } from './useCatalog'

const { categories, error, retry } = useTopCategories()
</script>

<template>
  <div class="page pt-10 md:pt-14">
    <h1 class="mb-8 text-title font-semibold text-highlighted md:mb-10">{{ $t('catalog.categories') }}</h1>
    <CategoryTiles v-if="categories?.length" :categories="categories" />
    <p v-else-if="categories" class="text-lg text-muted">{{ $t('catalog.noCategories') }}</p>
    <FaultNotice v-else-if="error" :fault="error" @retry="retry" />
    <div v-else class="skeleton h-56" />
  </div>
</template>
