<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import SiteLink from '@/ui/SiteLink.vue'
import type { Section } from './documents'

/** Gives the image in the slot its link and caption. */
defineProps<{ image: Section['images'][number] }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <figure :lang="catalogLanguage">
    <SiteLink v-if="image.linkUrl" :url="image.linkUrl" class="block rounded-md transition-opacity hover:opacity-85">
      <slot />
    </SiteLink>
    <slot v-else />
    <figcaption v-if="image.caption" class="mt-2 mb-1 text-sm text-muted">{{ image.caption }}</figcaption>
  </figure>
</template>
