import type { RouteRecordRaw } from 'vue-router'
import { listPage, productPage } from './pages'

export const catalogRoutes: RouteRecordRaw[] = [
  { path: 'collections', name: 'categories', component: () => import('./CategoriesPage.vue'), meta: { title: 'catalog.categories' } },
  { path: 'collections/:slug', name: 'category', component: listPage, props: true, meta: { title: 'catalog.list.category' } },
  // Shopify's URLs.
  { path: 'collections/all', redirect: { name: 'products' } },
  { path: 'collections/:category/products/:slug', redirect: ({ params }) => ({ name: 'product', params: { slug: params.slug } }) },
  {
    path: 'products',
    name: 'products',
    component: listPage,
    meta: { title: 'catalog.list.title' },
  },
  {
    path: 'products/:slug',
    name: 'product',
    component: productPage,
    props: true,
    meta: { title: 'catalog.product.title' },
  },
]
