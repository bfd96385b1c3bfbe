<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import SiteLink from '@/ui/SiteLink.vue'
import type { Section } from './documents'

/** A section's link as a button. Without one, it leads to all products. */
defineProps<{ link: Section['link'] }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <SiteLink
    :url="link?.url ?? '/products'"
    :lang="link ? catalogLanguage : undefined"
    class="mt-7 inline-flex items-center gap-2 rounded-md bg-primary px-6 py-3 font-medium text-inverted transition-colors hover:bg-primary/85"
  >
    {{ link?.title ?? $t('catalog.shopAll') }}
    <UIcon name="i-lucide-arrow-right" class="size-5 shrink-0" />
  </SiteLink>
</template>
