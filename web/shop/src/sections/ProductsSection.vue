<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { categoryLink } from '@/catalog/categoryLink'
import ProductCard from '@/catalog/ProductCard.vue'
import { useDepartmentText } from '@/catalog/useDepartmentText'
import SiteLink from '@/ui/SiteLink.vue'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

/** Products beside the section's text, or below its heading if it has no text. */
const props = defineProps<{ section: Section }>()
const { t } = useI18n()
const { departmentText } = useDepartmentText()

const category = computed(() => props.section.categories[0])
const fallback = computed(
  () =>
    departmentText(category.value?.name) ||
    t(props.section.productIds.length > 0 ? 'sections.featured' : 'sections.newest'),
)
const isBeside = computed(() => Boolean(props.section.text) || props.section.mirrored)
/** Chosen so that the last row is full where possible. */
const columns = computed(() => {
  const { length } = props.section.products
  return length % 4 !== 0 && (isBeside.value || length % 3 === 0) ? 'md:grid-cols-3' : 'md:grid-cols-4'
})
</script>

<template>
  <section
    v-if="section.products.length > 0"
    class="page section grid grid-cols-1 gap-x-10 gap-y-8"
    :class="{ 'lg:grid-cols-3': isBeside }"
  >
    <div
      class="flex items-baseline gap-4"
      :class="[isBeside ? 'flex-col' : 'justify-between', { 'lg:order-last': section.mirrored }]"
    >
      <SectionIntro :section="section" :fallback="fallback" :large="isBeside" />
      <SiteLink
        v-if="section.link || category || !isBeside"
        :url="section.link?.url ?? categoryLink(category?.slug)"
        class="font-medium wrap-break-word text-primary underline-offset-4 hover:underline"
      >
        {{ section.link?.title ?? $t('sections.viewAll') }}
      </SiteLink>
    </div>
    <!-- On a phone, an odd number of cards scrolls sideways instead of leaving a gap. -->
    <ul
      class="grid gap-x-4 gap-y-10 sm:gap-x-6"
      :class="[
        columns,
        { 'lg:col-span-2': isBeside },
        section.products.length % 2 ? 'max-md:swipe-row' : 'grid-cols-2',
      ]"
    >
      <li v-for="product in section.products" :key="product.id"><ProductCard :product="product" /></li>
    </ul>
  </section>
</template>
