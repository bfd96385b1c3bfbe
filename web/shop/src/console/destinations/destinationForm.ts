import type { Destination } from '@/checkout/destinations'
import type { VariablesOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import { readMoney, readTaxRate } from '../parts/numbers'
import type { SetDestinationMutation } from './documents'
import type { Zone } from './methodForm'

type Input = Omit<VariablesOf<typeof SetDestinationMutation>['input'], 'idempotencyKey'>

/** A zone in the form. Numbers are text, as typed. */
export interface DestinationForm {
  /** Empty for the rest of the world. */
  countryCode: string
  /** Empty until the shop's currency has loaded. */
  currencyCode: string
  shipping: string
  /** Empty if shipping is never free. */
  freeFrom: string
  taxPercent: string
  taxIncluded: boolean
  shippingTax: Zone['shippingTax']
  /** Why the rate is 0; empty until the merchant chooses. */
  taxCategory: NonNullable<Zone['taxCategory']> | ''
  exemptionReason: string
}

/** A zone is identified by its country and currency. */
export const keyOf = ({ countryCode, shipping }: Pick<Destination, 'countryCode' | 'shipping'>) =>
  `${countryCode ?? ''} ${shipping.currencyCode}`

export const SHIPPING_TAXES = ['PROPORTIONAL', 'HIGHEST_RATE', 'UNTAXED'] as const

export const TAX_CATEGORIES = ['EXPORT', 'EXEMPT', 'ZERO'] as const

export function formOf(destination: Zone | null, typed: (amount: string) => string): DestinationForm {
  return {
    countryCode: destination?.countryCode ?? '',
    currencyCode: destination?.shipping.currencyCode ?? '',
    shipping: typed(destination?.shipping.amount ?? ''),
    freeFrom: typed(destination?.freeFrom?.amount ?? ''),
    taxPercent: typed(destination?.taxPercent ?? '0'),
    taxIncluded: destination?.taxIncluded ?? true,
    shippingTax: destination?.shippingTax ?? 'PROPORTIONAL',
    taxCategory: destination?.taxCategory ?? '',
    exemptionReason: destination?.exemptionReason ?? '',
  }
}

/** The parsed numeric fields; null for an invalid one. */
export function read({ currencyCode, shipping, freeFrom, taxPercent }: DestinationForm) {
  return {
    shipping: readMoney(shipping, currencyCode),
    freeFrom: freeFrom.trim() === '' ? undefined : readMoney(freeFrom, currencyCode),
    taxPercent: readTaxRate(taxPercent),
  }
}

/** Null while a field is invalid or missing. */
export function toInput(form: DestinationForm): Input | null {
  const { shipping, freeFrom, taxPercent } = read(form)
  if (!form.currencyCode || !shipping || freeFrom === null || !taxPercent) return null
  const { taxIncluded, shippingTax } = form
  const zone = { countryCode: form.countryCode || null, shipping, freeFrom: freeFrom ?? null, taxPercent, taxIncluded, shippingTax }
  if (!form.taxCategory || !isZero(taxPercent)) return zone
  const exemptionReason = (form.taxCategory !== 'ZERO' && form.exemptionReason.trim()) || null
  return form.taxCategory === 'EXEMPT' && !exemptionReason ? null : { ...zone, taxCategory: form.taxCategory, exemptionReason }
}
