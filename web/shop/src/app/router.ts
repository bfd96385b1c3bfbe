import { nextTick, watch } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import type { RouteLocationNormalized, RouteRecordRaw } from 'vue-router'
import { loginFrom } from '@/account/loginFrom'
import { accountRoutes } from '@/account/routes'
import { cartRoutes } from '@/cart/routes'
import { catalogRoutes } from '@/catalog/routes'
import { checkoutRoutes } from '@/checkout/routes'
import { addConsoleEntrance } from '@/console/entrance'
import { demoRoutes } from '@/demo/routes'
import { paymentReturn } from '@/orders/paymentReturn'
import { orderRoutes } from '@/orders/routes'
import { pageRoutes } from '@/pages/routes'
import { sectionRoutes } from '@/sections/routes'
import { dropFirstData } from '@/graphql/firstData'
import type { Permission, Session } from '@/graphql/session'
import { i18n, restored } from './i18n'
import { urlPrefix } from './i18n/preferred'
import { openOutdatedPages } from './outdatedPages'
import { dropServedTags } from './servedTags'
import { showTitles } from './usePageTitle'

declare module 'vue-router' {
  interface RouteMeta {
    /** Key of the page's title; a page whose title comes from data calls `usePageTitle` besides. */
    title?: string
    /** Who may open the page. Others are redirected to the login and back. `session` admits anyone, once it is known who they are. */
    requires?: 'session' | 'login' | 'staff'
    /** The permission that a console page needs. The navigation lists a page only for those who have it. */
    permission?: Permission
    /** Only admins get links to this console page. */
    adminOnly?: boolean
    /** A console page's place in the manual: a path in `docs` without `.md`, and an optional `#anchor`. */
    help?: string
  }
}

const routes: RouteRecordRaw[] = [
  {
    path: '/',
    component: () => import('./shell/ShopLayout.vue'),
    children: [
      ...sectionRoutes,
      ...catalogRoutes,
      ...cartRoutes,
      ...checkoutRoutes,
      ...orderRoutes,
      ...accountRoutes,
      ...pageRoutes,
      ...demoRoutes,
      {
        path: ':unknown(.*)*',
        name: 'not-found',
        component: () => import('./NotFoundPage.vue'),
        meta: { title: 'app.notFound.title' },
      },
    ],
  },
]

export function createShopRouter(session: Session) {
  const router = createRouter({
    history: createWebHistory(urlPrefix),
    routes,
    // Paging scrolls to the top. Other changes within a page keep the scroll position, as does the swap of the first screen.
    scrollBehavior: (to, from, saved) =>
      saved ?? (from.matched.length > 0 && (isNewPage(to, from) || to.query.after !== from.query.after) ? { top: 0 } : false),
  })
  addConsoleEntrance(router)

  router.beforeEach(async (to) => {
    if (!to.meta.requires) return
    await session.restored
    return paymentReturn(to, session.user.value) ?? detour(to, session)
  })

  // A logout, here or in another tab, or a changed role can close the current page.
  watch(session.user, () => {
    const to = detour(router.currentRoute.value, session)
    if (to) void router.push(to)
  })

  // The title is translated, so wait for the translations.
  router.beforeResolve(() => restored)
  showTitles(() => {
    const { title } = router.currentRoute.value.meta
    return title && i18n.global.t(title)
  })

  openOutdatedPages(router)
  router.afterEach((to, from, failure) => {
    if (failure) return
    // A mistake in the merchant's CSS must not lock out staff.
    document.getElementById('custom-css')?.toggleAttribute('disabled', /^\/(console|login)/i.test(to.path))
    if (from.matched.length === 0 || !isNewPage(to, from)) return
    dropFirstData()
    dropServedTags(to.path)
    void focusPage(to)
  })

  return router
}

/** The page to show instead, if the visitor may not open this one. */
export function detour({ name, meta, matched, fullPath }: RouteLocationNormalized, { user, isStaff, can }: Session) {
  if (!meta.requires || meta.requires === 'session') return
  if (!user.value) return loginFrom(fullPath)
  if (meta.requires === 'login' || (meta.permission ? can(meta.permission) : isStaff.value)) return
  // Without the overview, the console starts at the first page that the role allows.
  const start = name === 'console' && matched[0]?.children.find((page) => page.meta?.permission && can(page.meta.permission))
  return start ? { name: start.name } : { name: 'console-denied', query: { next: fullPath } }
}

/** A new search also counts as a new page. Console lists search while typing, and do not. */
function isNewPage(to: RouteLocationNormalized, from: RouteLocationNormalized): boolean {
  if (to.path !== from.path) return true
  return (to.name === 'products' || to.name === 'category') && to.query.q !== from.query.q
}

/** Focuses a new page's heading, for screen readers and the keyboard. */
async function focusPage(to: RouteLocationNormalized) {
  await nextTick()
  if (to.hash) return
  const heading = document.querySelector<HTMLElement>('main h1') ?? document.querySelector('main')
  heading?.setAttribute('tabindex', '-1')
  heading?.focus({ preventScroll: true })
}
