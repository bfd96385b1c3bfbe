<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <section class="page section side-by-side">
    <SectionIntro :section="section" :fallback="$t('sections.faq')" />
    <div :lang="catalogLanguage" class="border-t border-default">
      <details
        v-for="({ question, answer }, index) in section.questions"
        :key="index"
        class="group border-b border-default"
      >
        <summary
          class="flex cursor-pointer items-center justify-between gap-4 py-4 text-lg font-medium text-highlighted [&::-webkit-details-marker]:hidden"
        >
          {{ question }}
          <UIcon name="i-lucide-chevron-down" class="size-5 shrink-0 text-muted group-open:rotate-180" />
        </summary>
        <p class="max-w-prose pb-5 whitespace-pre-line text-toned">{{ answer }}</p>
      </details>
    </div>
  </section>
</template>
