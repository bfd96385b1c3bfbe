<script setup lang="ts">
import ProductImage from '@/ui/ProductImage.vue'
import type { Section } from './documents'
import SectionFigure from './SectionFigure.vue'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()

/** These numbers of images look better in rows of three than of four. */
const IN_THREES = [5, 6, 9]
</script>

<template>
  <section v-if="section.images.length > 0" class="page section">
    <SectionIntro :section="section" class="mb-8 empty:hidden" />
    <!-- The images of the last row grow to fill it. -->
    <div class="flex flex-wrap gap-3 md:gap-5">
      <SectionFigure
        v-for="(image, index) in section.images"
        :key="index"
        :image="image"
        class="min-w-0 grow basis-2/5"
        :class="IN_THREES.includes(section.images.length) ? 'md:basis-[28%]' : 'md:basis-[21%]'"
      >
        <ProductImage
          :src="image.url"
          :alt="image.alt"
          :size="section.images.length > 1 ? 'large' : 'banner'"
          class="aspect-auto! h-[52vw] w-full rounded-md object-cover!"
          :class="section.images.length > 3 ? 'md:h-[min(26vw,22rem)]' : 'md:h-[min(36vw,30rem)]'"
        />
      </SectionFigure>
    </div>
  </section>
</template>
