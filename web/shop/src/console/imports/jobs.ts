import type { ImportRow, Kind, Settings, Summary } from './documents'

/** The page that lists each kind of record. A move imports in this order, so that a discount finds its products. */
export const KIND_PAGES: Record<Kind, string> = {
  SETTINGS: 'console-destinations',
  PRODUCTS: 'console-products',
  INVENTORY: 'console-stock',
  REDIRECTS: 'console-redirects',
  CUSTOMERS: 'console-customers',
  PASSWORDS: 'console-customers',
  ORDERS: 'console-imported-orders',
  DISCOUNTS: 'console-discounts',
  GIFT_CARDS: 'console-gift-cards',
  REVIEWS: 'console-reviews',
  CONTENT: 'console-pages',
  TRANSLATIONS: 'console-translations',
}

export const RUNNING_MS = 700
export const IDLE_MS = 15_000

export const isRunning = ({ status }: ImportRow) => ['PREVIEWING', 'IMPORTING', 'DOWNLOADING'].includes(status)

export const isCount = (summary?: Summary | null) => summary?.kind === 'INVENTORY' && summary.format === 'Prost'

/** The input that previews a file again with changed settings, so that the preview always shows what Import does. */
export function withSettings(job: ImportRow, changes: Partial<Settings>) {
  const { id, currencyCode, encoding, decimalSeparator, resetStock, keepEdits, downloadImages, publishReviews, headingMap } = { ...job, ...changes }
  const pairs = headingMap.map(({ from, to }) => ({ from, to }))
  return { id, currencyCode, encoding, decimalSeparator, resetStock, keepEdits, downloadImages, publishReviews, headingMap: pairs }
}
