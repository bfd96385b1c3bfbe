<script setup lang="ts">
import { computed } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useShop } from '@/shop/useShop'
import ProductImage from '@/ui/ProductImage.vue'
import type { Section } from './documents'
import { cropOf } from './focalPoint'
import SectionButton from './SectionButton.vue'

/** A headline on the section's image, beside product images, or alone. */
const props = defineProps<{ section: Section; leading?: boolean }>()
const { shop } = useShop()
const catalogLanguage = useCatalogLanguage()

/** A heading with more characters is set smaller. */
const LONG_HEADING = 40

/** On an image the text has its own background, which keeps it readable whatever the image. */
const LAYOUTS = {
  banner: {
    frame: 'hero-banner pt-5 md:pt-8',
    text: 'relative md:col-start-1 md:row-start-1 md:m-12 md:max-w-md md:self-end md:rounded-md md:bg-default md:p-10',
  },
  products: { frame: 'hero-products pt-10 md:grid-cols-2 md:items-center md:pt-14', text: '' },
  plain: { frame: 'pt-16 md:pt-28', text: 'mx-auto flex max-w-4xl flex-col items-center text-center' },
}

const heading = computed(() => props.section.heading ?? shop.value.name)
/** Three product images or one: two would leave a gap. */
const images = computed(() => {
  const all = props.section.products.flatMap(({ imageUrl }) => imageUrl ?? [])
  return all.slice(0, all.length < 3 ? 1 : 3)
})
const layout = computed(
  () => LAYOUTS[props.section.imageUrl ? 'banner' : images.value.length > 0 ? 'products' : 'plain'],
)
</script>

<template>
  <section class="hero page grid grid-cols-1 gap-x-12 gap-y-8 pb-10 md:pb-14" :class="layout.frame">
    <div
      v-if="section.imageUrl"
      class="relative max-md:aspect-[4/3] md:col-start-1 md:row-start-1 md:min-h-[min(36rem,44vw)]"
    >
      <ProductImage
        :src="section.imageUrl"
        :alt="section.imageAlt ?? ''"
        :eager="leading"
        size="banner"
        :style="cropOf(section)"
        class="absolute size-full rounded-md object-cover!"
      />
    </div>
    <div
      class="hero-text"
      :class="[layout.text, section.mirrored && (section.imageUrl ? 'md:justify-self-end' : 'md:order-last')]"
    >
      <component
        :is="leading ? 'h1' : 'h2'"
        :lang="catalogLanguage"
        class="font-semibold text-highlighted"
        :class="leading && !section.imageUrl && heading.length <= LONG_HEADING ? 'text-display' : 'text-title'"
      >
        {{ heading }}
      </component>
      <p v-if="section.text" :lang="catalogLanguage" class="mt-6 max-w-[40ch] text-lg whitespace-pre-line text-toned">
        {{ section.text }}
      </p>
      <SectionButton v-if="section.link || section.imageUrl || section.products.length > 0" :link="section.link" />
    </div>
    <div v-if="layout === LAYOUTS.products" class="grid grid-cols-3 gap-3 md:gap-4">
      <ProductImage
        v-for="(image, index) in images"
        :key="index"
        :src="image"
        :eager="leading"
        :size="index === 0 ? 'banner' : 'card'"
        class="w-full rounded-md first:col-span-2 first:row-span-2 only:col-span-3 only:aspect-[4/3]"
      />
    </div>
  </section>
</template>
