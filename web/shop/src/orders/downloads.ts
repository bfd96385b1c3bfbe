import { isZero } from '@/ui/money'
import type { AfterSale } from './afterSale'

type Item = AfterSale['items'][number]

/** Whether the order's download consent covers a line. It covers neither goods nor later additions. */
export const takesConsent = (item: Item) => item.download && !item.requiresShipping && !item.editId

/** Whether the shopper has given up the right to cancel or return a line. */
export const isFinal = (order: Pick<AfterSale, 'downloadConsentAt' | 'balanceDue'>, item: Item) =>
  Boolean(order.downloadConsentAt) && isZero(order.balanceDue.amount) && takesConsent(item)

/** Whether the order has downloads, or gets some once it is paid. */
export const hasDownloads = ({ downloads, items, balanceDue }: AfterSale) =>
  Boolean(downloads?.length) || (items.some(({ download }) => download) && (downloads === null || !isZero(balanceDue.amount)))
