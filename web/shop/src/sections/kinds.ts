import { shallowRef } from 'vue'
import type { Component } from 'vue'
import CategoriesSection from './CategoriesSection.vue'
import ContactSection from './ContactSection.vue'
import type { Section } from './documents'
import FaqSection from './FaqSection.vue'
import HeroSection from './HeroSection.vue'
import ImageSection from './ImageSection.vue'
import NewsletterSection from './NewsletterSection.vue'
import ProductsSection from './ProductsSection.vue'
import TextSection from './TextSection.vue'

type Components = Partial<Record<Section['kind'], Component>>

const Nothing = () => null
const COMMON: Components = {
  HERO: HeroSection,
  IMAGE_WITH_TEXT: ImageSection,
  PRODUCT_ROW: ProductsSection,
  CATEGORY_TILES: CategoriesSection,
  RICH_TEXT: TextSection,
  FAQ: FaqSection,
  CONTACT_FORM: ContactSection,
  NEWSLETTER: NewsletterSection,
  PAGE_CONTENT: Nothing,
}

const lazy = shallowRef<Components>()
let loading: Promise<unknown> | undefined

/** Loads the other kinds. If that fails, pages go without them. */
export const loadKinds = () =>
  (loading ??= import('./lazyKinds')
    .then(({ components }) => components)
    .catch(() => ({}))
    .then((components) => (lazy.value = components)))

/** A section's component; undefined while it loads, so that the content below it can wait instead of shifting. */
export function componentOf({ kind }: Section): Component | undefined {
  if (COMMON[kind]) return COMMON[kind]
  void loadKinds()
  return lazy.value && (lazy.value[kind] ?? Nothing)
}
