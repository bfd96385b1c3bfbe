import type { ResultOf } from '@/graphql/tada'
import { isZero, sumOf } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import type { TaxKind } from '../shipping/destinations'
import type { AppliedDiscountFields } from '@/cart/documents'
import type { ChosenShippingFields, TaxLineFields } from '../documents'

export type AppliedDiscount = ResultOf<typeof AppliedDiscountFields>
export type ChosenShipping = ResultOf<typeof ChosenShippingFields>

/** The prices of a cart, quote or order. Amounts that are not known yet are absent. */
export interface Prices {
  itemsTotal: Money
  discounts?: readonly AppliedDiscount[]
  /** False hides the shipping row. */
  requiresShipping: boolean
  shippingMethod?: ChosenShipping | null
  /** After `shippingDiscount`. */
  shippingTotal?: Money
  shippingDiscount?: Money
  /** An order's refunds without units, such as for a scratch. */
  adjustment?: Money
  taxLines?: readonly ResultOf<typeof TaxLineFields>[]
  taxTotal?: Money
  includedTax?: Money
  total?: Money
  /** A quote's lines under reverse charge, which can be below the cart's. */
  netLines?: readonly { itemId: string; itemsTotal: Money }[]
}

export const isReverseCharge = ({ taxLines = [] }: Pick<Prices, 'taxLines'>) => taxLines.some(({ reverseCharge }) => reverseCharge)

export interface Row {
  kind: 'subtotal' | 'discount' | 'shipping' | 'pickup' | 'adjustment' | 'tax' | 'reverseCharge' | 'total' | 'includedTax'
  /** The shop's own name for the discount or tax. */
  name?: string | null
  /** A discount's code, or a shipping method's name. */
  detail?: string | null
  percent?: string
  amount?: Money
}

function discountRows({ discounts = [] }: Prices, ofShipping: boolean): Row[] {
  return discounts
    .filter(({ target }) => (target === 'SHIPPING') === ofShipping)
    .map(({ name, code, amount }) => ({ kind: 'discount', name, detail: code, amount: { ...amount, amount: `-${amount.amount}` } }))
}

/** Shipping before its discounts, so that the rows add up to the total. */
function shippingRows({ requiresShipping, shippingMethod, shippingTotal, shippingDiscount }: Prices): Row[] {
  if (!requiresShipping) return []
  const amount = shippingTotal && { ...shippingTotal, amount: sumOf([shippingTotal.amount, shippingDiscount?.amount ?? '0']) }
  return [{ kind: shippingMethod?.pickup ? 'pickup' : 'shipping', detail: shippingMethod?.name, amount }]
}

function adjustmentRows({ adjustment }: Prices): Row[] {
  return adjustment && !isZero(adjustment.amount) ? [{ kind: 'adjustment', amount: { ...adjustment, amount: `-${adjustment.amount}` } }] : []
}

/** One row per rate, or one for the whole amount if the order has no recorded rates. */
function taxRows(kind: 'tax' | 'includedTax', { taxLines = [] }: Prices, sum: Money | undefined, isExpected: boolean): Row[] {
  if (!sum) return isExpected ? [{ kind }] : []
  if (isZero(sum.amount)) return []
  const rates = taxLines.filter(({ amount }) => !isZero(amount.amount))
  return rates.length > 0 ? rates.map(({ name, percent, amount }) => ({ kind, name, percent, amount })) : [{ kind, amount: sum }]
}

/** The rows of a price breakdown. `expectedTax` reserves a row for tax that is not known yet. */
export function rowsOf(prices: Prices, expectedTax: TaxKind = null): Row[] {
  const adjustments = [
    ...discountRows(prices, false),
    ...shippingRows(prices),
    ...discountRows(prices, true),
    ...adjustmentRows(prices),
    ...taxRows('tax', prices, prices.taxTotal, expectedTax === 'added'),
  ]
  if (isReverseCharge(prices)) adjustments.push({ kind: 'reverseCharge', amount: prices.taxTotal })
  const subtotal: Row[] = adjustments.length > 0 ? [{ kind: 'subtotal', amount: prices.itemsTotal }] : []
  return [
    ...subtotal,
    ...adjustments,
    { kind: 'total', amount: prices.total },
    ...taxRows('includedTax', prices, prices.includedTax, expectedTax === 'included'),
  ]
}
