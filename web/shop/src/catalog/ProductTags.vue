<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { isShownTag } from './facets'
import ShowMore from './ShowMore.vue'
import { useCatalogLanguage } from './useCatalogLanguage'

/** A product's tags, each a link to the products that share it. */
const props = defineProps<{ tags: readonly string[]; labels: readonly string[] }>()
const catalogLanguage = useCatalogLanguage()

const COLLAPSED_TAGS = 12
const isExpanded = ref(false)
const shown = computed(() => props.tags.filter(isShownTag))
</script>

<template>
  <div v-if="shown.length > 0">
    <ul :aria-label="$t('catalog.product.tags')" class="flex flex-wrap gap-2">
      <li v-for="tag in isExpanded ? shown : shown.slice(0, COLLAPSED_TAGS)" :key="tag">
        <RouterLink
          :to="{ name: 'products', query: { tag } }"
          :lang="catalogLanguage"
          class="block rounded-full bg-elevated px-3 py-1 text-sm text-toned [overflow-wrap:anywhere] hover:underline"
        >
          {{ labels[tags.indexOf(tag)] }}
        </RouterLink>
      </li>
    </ul>
    <ShowMore v-if="shown.length > COLLAPSED_TAGS" v-model="isExpanded" class="mt-2" />
  </div>
</template>
