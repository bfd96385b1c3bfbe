<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import StarRating from '@/reviews/StarRating.vue'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <section v-if="section.reviews.length > 0" class="page section">
    <SectionIntro :section="section" :fallback="$t('reviews.title')" />
    <!-- EU consumer law forbids showing only good reviews without saying so. -->
    <p class="mt-3 max-w-prose text-sm text-muted">{{ $t('reviews.selection') }}</p>
    <ul class="mt-8 flex flex-wrap gap-4 md:gap-6">
      <li
        v-for="review in section.reviews"
        :key="review.id"
        class="flex min-w-0 grow basis-80 flex-col gap-4 rounded-md bg-muted p-6 md:p-8"
      >
        <StarRating :value="review.rating" class="text-lg" />
        <blockquote class="line-clamp-6 text-lg whitespace-pre-line text-highlighted">{{ review.text }}</blockquote>
        <div class="mt-auto space-y-1 text-sm">
          <p class="text-toned">
            <bdi class="font-semibold">{{ review.authorName ?? $t('reviews.anonymous') }}</bdi>
            · {{ $t(review.verified ? 'reviews.verified' : 'reviews.imported') }}
          </p>
          <RouterLink
            v-if="review.group"
            :to="{ name: 'product', params: { slug: review.group.slug } }"
            :lang="catalogLanguage"
            class="inline-block py-1 text-toned underline underline-offset-4 hover:text-highlighted"
          >
            {{ review.group.name }}
          </RouterLink>
        </div>
      </li>
    </ul>
  </section>
</template>
