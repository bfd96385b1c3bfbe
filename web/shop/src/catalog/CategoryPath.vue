<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { categoryLink } from './categoryLink'
import type { Category } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'

/** Breadcrumbs: all products, then the categories above the page. */
defineProps<{ path: readonly Category[] }>()
const { departmentText, departmentLang } = useDepartmentText()
</script>

<template>
  <nav :aria-label="$t('catalog.product.path')" class="category-path text-sm text-muted [overflow-wrap:anywhere]">
    <ol class="flex flex-wrap">
      <li>
        <RouterLink
          :to="{ name: 'products' }"
          :aria-current="undefined"
          class="inline-block py-1 underline-offset-4 hover:underline"
        >
          {{ $t('catalog.list.title') }}
        </RouterLink>
      </li>
      <li v-for="{ id, name, slug } in path" :key="id">
        <span aria-hidden="true" class="mx-2">/</span>
        <RouterLink
          :to="categoryLink(slug)"
          :aria-current="undefined"
          :lang="departmentLang(name)"
          class="inline-block py-1 underline-offset-4 hover:underline"
        >
          {{ departmentText(name) }}
        </RouterLink>
      </li>
    </ol>
  </nav>
</template>
