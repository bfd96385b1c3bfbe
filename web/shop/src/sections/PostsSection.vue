<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
const catalogLanguage = useCatalogLanguage()
const { date } = useFormat()
</script>

<template>
  <section v-if="section.posts[0]" class="page section">
    <div class="mb-8 flex items-baseline justify-between gap-4">
      <SectionIntro :section="section" :fallback="$t('sections.posts')" />
      <RouterLink
        :to="{ name: 'blog', params: { blog: section.posts[0].blog } }"
        class="shrink-0 font-medium text-primary underline-offset-4 hover:underline"
      >
        {{ $t('sections.viewAll') }}
      </RouterLink>
    </div>
    <ul class="grid grid-cols-1 gap-x-6 gap-y-10 md:grid-cols-3">
      <li v-for="post in section.posts" :key="post.id" :class="{ 'border-t border-default pt-5': !post.imageUrl }">
        <RouterLink :to="{ name: 'post', params: { blog: post.blog, slug: post.slug } }" class="group block">
          <ProductImage
            v-if="post.imageUrl"
            :src="post.imageUrl"
            size="large"
            class="mb-4 aspect-[3/2]! w-full rounded-md object-cover!"
          />
          <h3 :lang="catalogLanguage" class="text-xl font-semibold text-highlighted group-hover:underline">
            {{ post.title }}
          </h3>
        </RouterLink>
        <p class="mt-1 text-sm text-muted">{{ date(post.publishedAt) }}</p>
        <p :lang="catalogLanguage" class="mt-3 line-clamp-3 text-toned">{{ post.summary }}</p>
      </li>
    </ul>
  </section>
</template>
