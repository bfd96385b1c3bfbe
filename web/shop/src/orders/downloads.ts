import { isZero } from '@/ui/money'
import type { AfterSale } from './afterSale'

type Item = AfterSale['items'][number]

/** Whether the order's download consent covers a line. It covers neither goods nor later additions. */
export const takesConsent = (item: Item) => item.download && !item.requiresShipping && !item.editId

/** Whether the shopper has given up the right to cancel or return a line. The checkout's files are the first to open. */
export const isFinal = (order: Pick<AfterSale, 'downloadConsentAt' | 'balanceDue' | 'downloads'>, item: Item) =>
  Boolean(order.downloadConsentAt) &&
  (isZero(order.balanceDue.amount) || Boolean(order.downloads?.length)) &&
  takesConsent(item)

/** Whether an edit has added files that wait for the balance. */
export function hasUnpaidFiles({ downloads, items, refunds, balanceDue }: AfterSale) {
  // A file is listed once, with the first line that bought it.
  const isOpen = ({ name }: Item) =>
    items.some((item) => item.name === name && downloads?.some(({ itemId }) => itemId === item.id))
  const refunded = refunds.flatMap((refund) => refund.items)
  const isKept = ({ id, quantity }: Item) =>
    refunded.reduce((left, line) => left - (line.itemId === id ? line.quantity : 0), quantity) > 0
  return !isZero(balanceDue.amount) && items.some((it) => it.download && it.editId && isKept(it) && !isOpen(it))
}

/** Whether the order has downloads, or gets some once it is paid. */
export const hasDownloads = ({ downloads, items, balanceDue }: AfterSale) =>
  Boolean(downloads?.length) ||
  (items.some(({ download }) => download) && (downloads === null || !isZero(balanceDue.amount)))
