import { defineAsyncComponent } from 'vue'

/** Components and texts load only in a shop that has reviews. */
async function withTexts<Part>(part: Promise<Part>) {
  await (await import('./texts')).loaded
  return part
}

export const StarRating = defineAsyncComponent(() => withTexts(import('./StarRating.vue')))
export const ProductReviews = defineAsyncComponent(() => withTexts(import('./ProductReviews.vue')))
export const OrderReviews = defineAsyncComponent(() => withTexts(import('./OrderReviews.vue')))
export const ReviewEntry = /* @__PURE__ */ defineAsyncComponent(() => withTexts(import('./ReviewEntry.vue')))
