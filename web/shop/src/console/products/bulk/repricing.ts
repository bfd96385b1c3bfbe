import { digitsOfCurrency, fromMinor, toMinor } from '@/ui/money'
import { decimalOf, priceProblem } from '../productForm'
import type { Problem } from '../productForm'
import type { Variant } from './useSelection'

export const PRICE_MODES = ['set', 'decrease', 'increase'] as const
export const ROUNDINGS = ['none', 'ninetyNine', 'whole'] as const

const MAX_PERCENT = { decrease: 100, increase: 1_000 }

export interface Repricing {
  mode: (typeof PRICE_MODES)[number]
  amount: string
  rounding: (typeof ROUNDINGS)[number]
}

export type PriceChange = ReturnType<typeof priceChanges>[number]

/** A typed amount in minor units; null if it is invalid in the currency. */
export const minorIn = (currencyCode: string, amount: string) => toMinor(decimalOf(amount), digitsOfCurrency(currencyCode))

/** Like `priceProblem`, and rejects decimals in a currency that has none. */
export const amountProblem = (name: string, amount: string, currencyCode: string): Problem | false =>
  priceProblem(name, amount, currencyCode) || (minorIn(currencyCode, amount) === null && { name, problem: 'wholeNumber' })

export function repricingProblem({ mode, amount }: Repricing, currencies: readonly string[]): Problem | false {
  if (mode === 'set') return currencies.length > 1 ? { name: 'amount', problem: 'mixedCurrencies' } : amountProblem('amount', amount, currencies[0] ?? '')
  const hundredths = toMinor(amount, 2) ?? 0n
  const value = MAX_PERCENT[mode]
  return (hundredths <= 0n || hundredths >= value * 100) && { name: 'amount', problem: 'percent', value }
}

function newPrice(price: bigint, currencyCode: string, { mode, amount, rounding }: Repricing): bigint {
  if (mode === 'set') return minorIn(currencyCode, amount) ?? price
  const sign = mode === 'decrease' ? -1n : 1n
  const exact = (price * (10_000n + sign * (toMinor(amount, 2) ?? 0n)) + 5_000n) / 10_000n
  if (rounding === 'none') return exact
  // Without decimals the unit is 1 and the gap 0, so nothing is rounded.
  const unit = 10n ** BigInt(digitsOfCurrency(currencyCode))
  const gap = rounding === 'ninetyNine' ? unit / 100n : 0n
  const rounded = ((exact + gap + unit / 2n) / unit) * unit - gap
  // Rounding must not cancel or reverse the change, or move a small price by more than a tenth.
  const isClose = rounded * 10n >= exact * 9n && rounded * 10n <= exact * 11n
  return isClose && (rounded - price) * sign > 0n ? rounded : exact
}

/** The variants whose price changes, each with its new price. */
export function priceChanges(variants: readonly Variant[], repricing: Repricing) {
  return variants.flatMap((variant) => {
    const { amount, currencyCode } = variant.price
    const before = minorIn(currencyCode, amount) ?? 0n
    const after = newPrice(before, currencyCode, repricing)
    const endsSale = variant.compareAtPrice !== null && after >= (minorIn(currencyCode, variant.compareAtPrice.amount) ?? 0n)
    return after === before ? [] : [{ variant, endsSale, price: { amount: fromMinor(after, digitsOfCurrency(currencyCode)), currencyCode } }]
  })
}
