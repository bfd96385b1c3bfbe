import type { RouteRecordRaw } from 'vue-router'

export const sectionRoutes: RouteRecordRaw[] = [
  { path: '', name: 'home', component: () => import('./HomePage.vue'), meta: { title: 'sections.home' } },
  { path: 'newsletter', name: 'newsletter', component: () => import('./NewsletterPage.vue'), meta: { title: 'sections.newsletter.title' } },
  {
    path: 'preview',
    name: 'preview',
    component: () => import('./PreviewPage.vue'),
    // The theme editor shows the whole storefront, of which only this URL may load in a frame.
    beforeEnter: ({ query }) => !query.theme || import('@/app/theme/preview').then(({ followEditor }) => (followEditor(), '/')),
    meta: { title: 'sections.preview' },
  },
]
