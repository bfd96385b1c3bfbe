import { loaded } from '@/reviews/texts'
import GallerySection from './GallerySection.vue'
import LogosSection from './LogosSection.vue'
import PostsSection from './PostsSection.vue'
import ReviewsSection from './ReviewsSection.vue'

export const components = loaded.then(() => ({ GALLERY: GallerySection, LOGOS: LogosSection, REVIEWS: ReviewsSection, LATEST_POSTS: PostsSection }))
