<script setup lang="ts">
import ProductImage from '@/ui/ProductImage.vue'
import type { Section } from './documents'
import { cropOf } from './focalPoint'
import SectionButton from './SectionButton.vue'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
</script>

<template>
  <section class="page section grid grid-cols-1 items-center gap-x-16 gap-y-8 md:grid-cols-2">
    <ProductImage
      v-if="section.imageUrl"
      :src="section.imageUrl"
      :alt="section.imageAlt ?? ''"
      size="banner"
      :style="cropOf(section)"
      class="aspect-[4/3]! w-full rounded-md object-cover!"
      :class="{ 'md:order-last': section.mirrored }"
    />
    <div>
      <SectionIntro :section="section" large />
      <SectionButton v-if="section.link" :link="section.link" />
    </div>
  </section>
</template>
