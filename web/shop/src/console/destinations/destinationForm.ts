import type { VariablesOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import { readMoney, readTaxRate } from '../parts/forms/numbers'
import type { SetDestinationMutation } from './documents'
import type { Zone } from './zones'

type Input = Omit<VariablesOf<typeof SetDestinationMutation>['input'], 'idempotencyKey'>

/** A zone in the form. Numbers are text, as typed. */
export interface DestinationForm {
  /** Empty for the rest of the world, or `EUROPEAN_UNION` or `SEVERAL` for the countries in `rates`. */
  countryCode: string
  name: string
  /** Tax rates by country. With `hasOneRate`, `taxPercent` replaces them. */
  rates: Record<string, string>
  hasOneRate: boolean
  /** Empty until the shop's currency has loaded. */
  currencyCode: string
  shipping: string
  /** Empty if shipping is never free. */
  freeFrom: string
  taxPercent: string
  taxIncluded: boolean
  shippingTax: Zone['shippingTax']
  shippingExcludesTax: boolean
  /** Empty if the goods decide the rate. */
  shippingTaxClass: string
  /** Why the rate is 0; empty until the merchant chooses. */
  taxCategory: NonNullable<Zone['taxCategory']> | ''
  exemptionReason: string
}

export const EUROPEAN_UNION = 'eu'
export const SEVERAL = 'several'
export const hasSeveral = ({ countryCode }: DestinationForm) => [EUROPEAN_UNION, SEVERAL].includes(countryCode)
export const hasRatePerCountry = (form: DestinationForm) => hasSeveral(form) && !form.hasOneRate

export const SHIPPING_TAXES = ['PROPORTIONAL', 'HIGHEST_RATE', 'UNTAXED'] as const

export const TAX_CATEGORIES = ['EXPORT', 'EXEMPT', 'ZERO'] as const

export function formOf(destination: Zone | null, typed: (amount: string) => string): DestinationForm {
  const countries = destination?.zoneId ? destination.countries : []
  const untaxed = countries.find(({ taxPercent }) => isZero(taxPercent)) ?? destination
  return {
    countryCode: destination?.zoneId ? SEVERAL : (destination?.countryCode ?? ''),
    name: destination?.zoneName ?? '',
    rates: Object.fromEntries(countries.map(({ countryCode, taxPercent }) => [countryCode, typed(taxPercent)])),
    hasOneRate: countries.length > 1 && new Set(countries.map(({ taxPercent }) => taxPercent)).size === 1,
    currencyCode: destination?.shipping.currencyCode ?? '',
    shipping: typed(destination?.shipping.amount ?? ''),
    freeFrom: typed(destination?.freeFrom?.amount ?? ''),
    taxPercent: typed(destination?.taxPercent ?? '0'),
    taxIncluded: destination?.taxIncluded ?? true,
    shippingTax: destination?.shippingTax ?? 'PROPORTIONAL',
    shippingExcludesTax: destination?.shippingExcludesTax ?? false,
    shippingTaxClass: destination?.shippingTaxClass ?? '',
    taxCategory: untaxed?.taxCategory ?? '',
    exemptionReason: untaxed?.exemptionReason ?? '',
  }
}

/** The parsed numeric fields; null for an invalid one. */
export function read(form: DestinationForm) {
  const { currencyCode, shipping, freeFrom } = form
  const rates = (hasRatePerCountry(form) ? Object.values(form.rates) : [form.taxPercent]).map(readTaxRate)
  return {
    shipping: readMoney(shipping, currencyCode),
    freeFrom: freeFrom.trim() === '' ? undefined : readMoney(freeFrom, currencyCode),
    // A rate of 0 stands for the zone, because only that can have a reason.
    taxPercent: rates.includes(null) ? null : (rates.find((rate) => rate && isZero(rate)) ?? rates[0] ?? null),
  }
}

/** Null while a field is invalid or missing. */
export function toInput(form: DestinationForm): Input | null {
  const { shipping, freeFrom, taxPercent } = read(form)
  if (!form.currencyCode || !shipping || freeFrom === null || !taxPercent) return null
  const { taxIncluded, shippingTax, shippingExcludesTax, shippingTaxClass } = form
  const taxes = { taxPercent, taxIncluded, shippingTax, shippingExcludesTax, shippingTaxClass }
  const zone = { countryCode: form.countryCode || null, shipping, freeFrom: freeFrom ?? null, ...taxes }
  if (!form.taxCategory || !isZero(taxPercent)) return zone
  const exemptionReason = (form.taxCategory !== 'ZERO' && form.exemptionReason.trim()) || null
  return form.taxCategory === 'EXEMPT' && !exemptionReason ? null : { ...zone, taxCategory: form.taxCategory, exemptionReason }
}

/** The input for a zone of several countries. Null while a field is invalid or missing. */
export function toSeveralInput(form: DestinationForm) {
  const input = toInput(form)
  const countryCodes = Object.keys(form.rates)
  if (!input || countryCodes.length === 0) return null
  const { countryCode: _, ...shared } = input
  const taxPercents = Object.entries(form.hasOneRate ? {} : form.rates).map(([countryCode, rate]) => ({ countryCode, taxPercent: readTaxRate(rate) ?? rate }))
  return { ...shared, name: form.name.trim() || null, countryCodes, taxPercents }
}
