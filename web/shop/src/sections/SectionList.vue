<script setup lang="ts">
import { computed } from 'vue'
import type { Component } from 'vue'
import { useShop } from '@/shop/useShop'
import LaterPart from '@/ui/LaterPart.vue'
import CategoriesSection from './CategoriesSection.vue'
import ContactSection from './ContactSection.vue'
import type { Section } from './documents'
import FaqSection from './FaqSection.vue'
import HeroSection from './HeroSection.vue'
import ImageSection from './ImageSection.vue'
import NewsletterSection from './NewsletterSection.vue'
import ProductsSection from './ProductsSection.vue'
import TextSection from './TextSection.vue'

const props = defineProps<{
  sections: readonly Section[]
  /** The page has its own `h1`. Otherwise that is the heading of a leading hero, or else the shop's name. */
  titled?: boolean
}>()
const { shop } = useShop()

const COMPONENTS: Record<Section['kind'], Component> = {
  HERO: HeroSection,
  IMAGE_WITH_TEXT: ImageSection,
  PRODUCT_ROW: ProductsSection,
  CATEGORY_TILES: CategoriesSection,
  RICH_TEXT: TextSection,
  FAQ: FaqSection,
  CONTACT_FORM: ContactSection,
  NEWSLETTER: NewsletterSection,
}

const first = computed(() => props.sections.find(({ hidden }) => !hidden))
</script>

<template>
  <h1 v-if="!titled && first?.kind !== 'HERO'" class="sr-only">{{ shop.name }}</h1>
  <div v-for="(section, index) in sections" :key="index" :data-section="index" class="wrap-anywhere">
    <HeroSection v-if="section === first && section.kind === 'HERO'" :section="section" :leading="!titled" />
    <component :is="COMPONENTS[section.kind]" v-else-if="section === first" :section="section" />
    <LaterPart v-else-if="!section.hidden"><component :is="COMPONENTS[section.kind]" :section="section" /></LaterPart>
  </div>
</template>
