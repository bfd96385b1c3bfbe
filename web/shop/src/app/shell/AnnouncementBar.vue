<script setup lang="ts">
import { localLink } from '@/app/i18n/preferred'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'

defineProps<{ text: string; url: string | null }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <aside
    :aria-label="$t('app.announcement')"
    class="shop-announcement bg-primary text-center text-sm font-medium wrap-anywhere text-inverted print:hidden"
  >
    <!-- A full load, so that the link follows the redirect of a changed slug. -->
    <a
      v-if="url"
      :href="localLink(url)"
      :lang="catalogLanguage"
      class="page block py-2 underline-offset-4 -outline-offset-4 outline-current hover:underline"
    >
      {{ text }}
      <UIcon name="i-lucide-arrow-right" class="inline size-4" />
    </a>
    <p v-else :lang="catalogLanguage" class="page py-2">{{ text }}</p>
  </aside>
</template>
