import { computed, shallowRef } from 'vue'
import { firstLoad, loadShop, loadSelling } from './load'
import type { Shop } from './load'
import { setMarkets } from './market'

export type { Shop } from './load'

/** The look of the console, and of a shop that has chosen nothing. */
export const PLAIN_THEME: Shop['theme'] = {
  fonts: 'MODERN',
  corners: 'SOFT',
  spacing: 'REGULAR',
  header: 'PLAIN',
  buttons: 'SOLID',
  cards: 'PLAIN',
  hero: 'INSET',
  listLayout: 'SIDEBAR',
  productLayout: 'STANDARD',
  colors: null,
  darkColors: null,
  darkMode: true,
  headingFontUrl: null,
  textFontUrl: null,
  boldFontUrl: null,
  announcement: null,
  announcementUrl: null,
}

/** Applies until the settings are loaded. It has no name, because a wrong one is worse than none. */
const FALLBACK: Shop = {
  name: '',
  live: false,
  demo: false,
  logoUrl: null,
  accentColor: null,
  currency: 'EUR',
  languages: ['en', 'de'],
  locale: null,
  timeZone: 'UTC',
  withdrawalForm: false,
  reviews: { enabled: false },
  reverseCharge: false,
  sameNetPrices: false,
  maxOpenOrders: 5,
  lowStockThreshold: 5,
  reminders: { abandonedCheckout: false, backInStock: false },
  seller: {},
  theme: PLAIN_THEME,
  filters: { limitTags: false, tags: [], hidden: [] },
  bankTransfer: { enabled: false, days: 7 },
}
const RETRY_MS = 5_000

const current = shallowRef(FALLBACK)
const shop = computed(() => current.value)
const testMode = shallowRef(false)

/** Replaces the settings; what is left out has its fallback. Unit tests call this instead of mocking the gateway. */
export function setShop(settings: Partial<Shop>) {
  current.value = { ...FALLBACK, ...settings }
}

/** `Intl` throws on a locale or time zone that this browser does not know, which would break every page. */
function isFormattable({ locale, timeZone }: Shop): boolean {
  try {
    if (locale || timeZone !== 'UTC') new Intl.DateTimeFormat(locale ?? undefined, { timeZone }).format(0)
    return true
  } catch {
    return false
  }
}

async function take(loading: ReturnType<typeof firstLoad>) {
  void loading.selling.then((selling) => {
    testMode.value = selling?.paymentOptions?.testMode ?? testMode.value
    if (selling?.markets) setMarkets(selling.markets)
  })
  const loaded = await loading.shop
  if (loaded) setShop(isFormattable(loaded) ? loaded : { ...loaded, locale: null, timeZone: 'UTC' })
  else if (current.value === FALLBACK) setTimeout(() => void refresh(), RETRY_MS)
}

async function refresh() {
  await take({ shop: loadShop(), selling: loadSelling() })
  // A browser reads the icon again only from a new URL.
  document.querySelector('link[rel="icon"]')?.setAttribute('href', `/favicon.ico?v=${Date.now()}`)
}

/** Takes the settings that the head start requested. Never rejects. */
export const startShop = () => take(firstLoad())

/** The public shop settings, which are loaded before the first render. Works outside components too. */
export function useShop() {
  return {
    shop,
    /** Whether card payments are tests. */
    testMode,
    /** Reads the settings again; call it after changing them. */
    refresh,
  }
}
