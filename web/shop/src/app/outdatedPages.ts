import type { Router } from 'vue-router'
import { urlPrefix } from './i18n/preferred'

/** The page that got a full load and has not rendered since. Survives that load, which prevents a reload loop. */
const OPENED_KEY = 'prost.opened'

/**
 * A release removes the chunks that an open tab refers to, so links to pages that are not loaded yet would do nothing.
 * Such a link causes a full page load instead.
 */
export function openOutdatedPages(router: Router) {
  // Vite's event identifies a missing chunk. The error message differs between browsers.
  const ofFiles = new WeakSet<Error>()
  window.addEventListener('vite:preloadError', ({ payload }) => ofFiles.add(payload))

  router.onError((error, to) => {
    if (!ofFiles.has(error) || !navigator.onLine || sessionStorage.getItem(OPENED_KEY) === to.fullPath) {
      // The router stops logging errors once it has a listener.
      console.error(error)
      return
    }
    sessionStorage.setItem(OPENED_KEY, to.fullPath)
    // Includes the origin, because a path that starts with two slashes would lead to another one.
    window.location.assign(window.location.origin + urlPrefix + to.fullPath)
  })
  router.afterEach((to, _, failure) => {
    if (!failure && sessionStorage.getItem(OPENED_KEY) === to.fullPath) sessionStorage.removeItem(OPENED_KEY)
  })
}
