<script setup lang="ts">
import { computed } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import RichText from '@/ui/RichText.vue'
import type { Section } from './documents'

const props = defineProps<{ section: Section }>()
const catalogLanguage = useCatalogLanguage()

/** One short, plain paragraph is set large. */
const isStatement = computed(() => /^<p>[^<]{1,140}<\/p>\s*$/.test(props.section.html ?? ''))
</script>

<template>
  <section :lang="catalogLanguage" class="section">
    <div v-if="isStatement" class="bg-muted">
      <div class="page flex gap-x-12 gap-y-4 py-16 max-md:flex-col md:py-28">
        <h2 v-if="section.heading" class="shrink-0 font-sans text-sm font-semibold text-muted md:w-1/5 md:pt-4">
          {{ section.heading }}
        </h2>
        <RichText
          :html="section.html ?? ''"
          class="font-heading text-title leading-tight font-medium text-highlighted"
        />
      </div>
    </div>
    <div v-else class="page side-by-side">
      <h2 v-if="section.heading" class="text-heading font-semibold text-highlighted">{{ section.heading }}</h2>
      <!-- Markdown has no image sizes, so a fixed ratio reserves the space. -->
      <RichText
        :html="section.html ?? ''"
        class="max-w-prose text-lg text-toned only:col-span-full [&_img]:aspect-[3/2] [&_img]:w-full [&_img]:object-scale-down"
      />
    </div>
  </section>
</template>
