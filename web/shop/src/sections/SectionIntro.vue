<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { Section } from './documents'

/** A section's heading, or else `fallback`, and its text. */
defineProps<{ section: Section; fallback?: string; large?: boolean }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <div>
    <h2
      v-if="section.heading || fallback"
      :lang="section.heading ? catalogLanguage : undefined"
      class="font-semibold text-highlighted"
      :class="large ? 'text-title' : 'text-heading'"
    >
      {{ section.heading ?? fallback }}
    </h2>
    <p
      v-if="section.text"
      :lang="catalogLanguage"
      class="max-w-prose text-lg whitespace-pre-line text-muted not-first:mt-4"
    >
      {{ section.text }}
    </p>
  </div>
</template>
