<script setup lang="ts">
import ProductImage from '@/ui/ProductImage.vue'
import type { Section } from './documents'
import SectionFigure from './SectionFigure.vue'
import SectionIntro from './SectionIntro.vue'

/** Each logo is on white, where it stays legible whatever the theme's background. */
defineProps<{ section: Section }>()
</script>

<template>
  <section v-if="section.images.length > 0" class="page section text-center">
    <SectionIntro :section="section" class="mx-auto mb-8 max-w-2xl empty:hidden" />
    <div class="flex flex-wrap justify-center gap-3 md:gap-4">
      <SectionFigure v-for="(image, index) in section.images" :key="index" :image="image" class="w-26 md:w-44">
        <ProductImage
          :src="image.url"
          :alt="image.alt"
          size="card"
          class="aspect-[5/3]! w-full rounded-md p-3 md:p-6"
        />
      </SectionFigure>
    </div>
  </section>
</template>
