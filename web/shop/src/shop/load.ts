// Part of the head start, so it imports no library. A test compares these texts with `documents.ts`.
import { languageHeader } from '@/app/i18n/preferred'
import { takeFirstData } from '@/graphql/firstData'
import type { ResultOf } from '@/graphql/tada'
import type { ShopQuery, SellingQuery } from './documents'

type Loaded = ResultOf<typeof ShopQuery>['shop']
/** The public shop settings. */
export type Shop = Omit<Loaded, 'seller'> & { seller: Partial<Loaded['seller']> }

export const SHOP_QUERY =
  'query Shop{shop{name live demo logoUrl accentColor currency languages locale timeZone withdrawalForm reviews{enabled}reverseCharge sameNetPrices maxOpenOrders lowStockThreshold reminders{abandonedCheckout backInStock}seller{formatted countryCode email phone vatId registration}theme{fonts corners announcement announcementUrl spacing header buttons cards hero listLayout productLayout darkMode headingFontUrl textFontUrl boldFontUrl colors{background text accent}darkColors{background text accent}}filters{limitTags tags hidden}bankTransfer{enabled days}}}'
export const SELLING_QUERY = 'query Selling{paymentOptions{testMode}markets{countryCode currencyCode currencyCodes}}'

/** Returns the data that came with the page or else from a request, or `undefined` if the request fails. */
async function request<Data>(name: string, query: string): Promise<Data | undefined> {
  const embedded = takeFirstData(name)
  if (embedded) return embedded as Data
  try {
    const headers = { 'Content-Type': 'application/json', ...languageHeader }
    const response = await fetch('/graphql', { method: 'POST', headers, body: JSON.stringify({ query }) })
    return ((await response.json()) as { data?: Data }).data
  } catch {
    return undefined
  }
}

export const loadShop = async (): Promise<Shop | undefined> => (await request<ResultOf<typeof ShopQuery>>('Shop', SHOP_QUERY))?.shop

/** The test mode and the markets. A request of their own, so that a slow service does not delay the settings. */
export const loadSelling = () => request<ResultOf<typeof SellingQuery>>('Selling', SELLING_QUERY)

let first: { shop: ReturnType<typeof loadShop>; selling: ReturnType<typeof loadSelling> } | undefined

/** The visit's first requests, which the head start and the application share. */
export function firstLoad() {
  if (first) return first
  const shop = loadShop()
  // One after the other, so that they take only one of the browser's six connections.
  return (first = { shop, selling: shop.then(loadSelling) })
}
