import { watch } from 'vue'
import type { Router } from 'vue-router'
import { firstLoad, loadBranding } from '@/shop/load'
import { startShop, useShop } from '@/shop/useShop'
import { i18n, restored, speak } from './i18n'
import { preferredLocale } from './i18n/preferred'

/** The first page waits this long for the settings, and then renders with their fallbacks. */
const SETTINGS_WAIT_MS = 3_000
/** The test banner moves the page down, so it is worth a short wait. */
const BANNER_WAIT_MS = 150

const CONSOLE_THEME = { fonts: 'MODERN', corners: 'SOFT' }

const timeout = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

/** Holds back the first page until the shop settings apply, and keeps colour, favicon, theme and language in line with them. */
export function followShop(router: Router) {
  const { shop } = useShop()
  let branding: Awaited<ReturnType<typeof loadBranding>>
  async function brand() {
    branding ??= await loadBranding(shop.value)
    branding?.applyBranding(shop.value)
  }
  watch(shop, brand)
  watch([shop, router.currentRoute], ([{ theme }, { path }]) => {
    const { fonts, corners } = path.startsWith('/console') ? CONSOLE_THEME : theme
    Object.assign(document.documentElement.dataset, { fonts, corners })
  })

  const ready = Promise.all([
    restored,
    Promise.race([startShop().then(brand), timeout(SETTINGS_WAIT_MS)]),
    Promise.race([firstLoad().testMode, timeout(BANNER_WAIT_MS)]),
  ])
  router.beforeResolve(async (to) => {
    await ready
    if (to.name === 'break-it' && !shop.value.demo) return { name: 'not-found', params: { unknown: ['break-it'] } }
    // Staff can use the console in a language that the storefront does not offer.
    const language = to.path.startsWith('/console') ? preferredLocale() : preferredLocale(shop.value.languages)
    if (language !== i18n.global.locale.value) await speak(language)
  })
}
