import type { RouteRecordRaw } from 'vue-router'

export const sectionRoutes: RouteRecordRaw[] = [
  { path: '', name: 'home', component: () => import('./HomePage.vue'), meta: { title: 'sections.home' } },
  { path: 'newsletter', name: 'newsletter', component: () => import('./NewsletterPage.vue'), meta: { title: 'sections.newsletter.title' } },
  { path: 'preview', name: 'preview', component: () => import('./PreviewPage.vue'), meta: { title: 'sections.preview' } },
]
