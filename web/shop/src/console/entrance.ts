import type { Router } from 'vue-router'

/**
 * A placeholder route that registers the console's routes on the first visit, which keeps them out of a shopper's
 * download. Until then, only the route name `console` exists, and other console pages need paths.
 */
export function addConsoleEntrance(router: Router) {
  let latest: unknown
  router.beforeEach((to) => {
    latest = to
  })
  router.addRoute({
    path: '/console/:page(.*)*',
    name: 'console',
    children: [],
    beforeEnter: async (to) => {
      const { consoleRoutes } = await import('./routes')
      // The user has navigated elsewhere meanwhile. The router drops this navigation, but would follow a redirect.
      if (latest !== to) return
      router.removeRoute('console')
      for (const route of consoleRoutes) router.addRoute(route)
      const { path, query, hash, fullPath } = to
      // After Back or Forward the history entry exists already. Adding another would remove the forward entries.
      return { path, query, hash, replace: router.options.history.location === fullPath }
    },
  })
}
