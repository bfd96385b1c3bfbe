import { watch } from 'vue'
import type { Router } from 'vue-router'
import { isShopping } from '@/graphql/shopperHeaders'
import { applyBranding } from '@/shop/branding'
import { firstLoad } from '@/shop/load'
import { PLAIN_THEME, startShop, useShop } from '@/shop/useShop'
import { CONSOLE_LOCALES, i18n, restored, speak } from './i18n'
import { isConsolePath, preferredLocale, translatedLocales, urlLocale } from './i18n/preferred'
import { useTheme } from './theme/useTheme'

/** The first page waits this long for the settings, and then renders with their fallbacks. */
const SETTINGS_WAIT_MS = 3_000
/** The test banner moves the page down and the markets can change its prices, so they are worth a short wait. */
const BANNER_WAIT_MS = 150

const timeout = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

/** Holds back the first page until the shop settings apply, and keeps colour, theme and language in line with them. */
export function followShop(router: Router) {
  const { shop } = useShop()
  const { isDark } = useTheme()
  function applyTheme() {
    const theme = isConsolePath(location.pathname) ? PLAIN_THEME : shop.value.theme
    const { fonts, corners, spacing, header, buttons, cards, hero, listLayout, productLayout } = theme
    // A palette's accent may not suit the console's background.
    const accent = shop.value.theme.colors ? null : shop.value.accentColor
    applyBranding(accent, theme, isDark.value && theme.darkMode)
    const choices = { fonts, corners, spacing, header, buttons, cards, hero, listLayout, productLayout }
    Object.assign(document.documentElement.dataset, choices, { darkMode: theme.darkMode ? 'on' : 'off' })
  }
  watch([shop, isDark, router.currentRoute], applyTheme)

  const ready = Promise.all([
    restored,
    Promise.race([startShop(), timeout(SETTINGS_WAIT_MS)]),
    Promise.race([firstLoad().selling, timeout(BANNER_WAIT_MS)]),
  ])
  router.beforeResolve(async (to, from) => {
    await ready
    if (to.name === 'break-it' && !shop.value.demo) return { name: 'not-found', params: { unknown: ['break-it'] } }
    // Staff can use the console in a language that the storefront does not offer.
    const isConsole = isConsolePath(to.path)
    const language = isConsole ? preferredLocale(CONSOLE_LOCALES) : (urlLocale ?? preferredLocale(shop.value.languages))
    // The console's URLs have no language, and a translated storefront's have one. A full load adds or removes it.
    if (isConsole ? urlLocale : isConsolePath(from.path) && translatedLocales.includes(language)) {
      location.assign(location.origin + to.fullPath)
      return new Promise<never>(() => undefined)
    }
    if (language !== i18n.global.locale.value) await speak(language)
    isShopping.value = !isConsole
  })
}
