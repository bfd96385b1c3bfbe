import type { RouteRecordRaw } from 'vue-router'
import { addBundle } from '@/app/i18n'
import { pagesTexts } from './texts'

const beforeEnter = () => addBundle(pagesTexts)
const content = { beforeEnter, component: () => import('./ContentPage.vue'), props: true, meta: { title: 'pages.page' } }
const blog = { ...content, component: () => import('@/blog/BlogPage.vue') }

export const pageRoutes: RouteRecordRaw[] = [
  { path: 'pages/:slug', name: 'page', ...content },
  { path: 'blogs/:blog', name: 'blog', ...blog },
  { path: 'blogs/:blog/:slug', name: 'post', ...blog },
  { path: 'terms/:version', name: 'terms', ...content },
  {
    path: 'withdrawal',
    name: 'withdrawal',
    beforeEnter,
    component: () => import('./WithdrawalPage.vue'),
    meta: { title: 'pages.withdrawal.title' },
  },
]
