import type { ResultOf } from '@/graphql/tada'
import { fromMinor, toMinor } from '@/ui/money'
import type { TaxRatesQuery } from './documents'

export type TaxRate = ResultOf<typeof TaxRatesQuery>['taxRates']['edges'][number]['node']

/** The categories of a 0 % rate. Any higher rate is STANDARD. */
export const UNTAXED_CATEGORIES = ['ZERO', 'EXEMPT', 'EXPORT'] as const

const PERCENT_DIGITS = 3
const HIGHEST_PERCENT = 100n * 10n ** BigInt(PERCENT_DIGITS)
const HIGHEST_PRIORITY = 10_000

/** A tax rate as it is typed. */
export type TaxRateForm = ReturnType<typeof formOf>

export function formOf(rate: TaxRate | null) {
  const category: string = rate && rate.category !== 'STANDARD' ? rate.category : 'ZERO'
  return {
    countryCode: rate?.countryCode ?? '',
    taxClass: rate?.taxClass ?? '',
    percent: rate?.percent ?? '',
    name: rate?.name ?? '',
    regionCode: rate?.regionCode ?? '',
    postalCodes: rate?.postalCodes.join('; ') ?? '',
    cities: rate?.cities.join('; ') ?? '',
    priority: String(rate?.priority ?? 1),
    taxesShipping: rate?.taxesShipping ?? true,
    category,
    exemptionReason: rate?.exemptionReason ?? '',
  }
}

/** Returns thousandths of a percent; null unless the text is 0 to 100. */
export function readPercent(text: string): bigint | null {
  const value = toMinor(text, PERCENT_DIGITS)
  return value !== null && value >= 0n && value <= HIGHEST_PERCENT ? value : null
}

export const readPriority = (text: string) => (/^\d+$/.test(text.trim()) && Number(text) <= HIGHEST_PRIORITY ? Number(text) : null)

const listOf = (text: string, separator: RegExp) =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean)

/** Returns the input of `setTaxRate`; null while a number is invalid. */
export function toInput(form: TaxRateForm) {
  const percent = readPercent(form.percent)
  const priority = readPriority(form.priority)
  if (percent === null || priority === null) return null
  const category = percent === 0n ? UNTAXED_CATEGORIES.find((known) => known === form.category) : undefined
  return {
    countryCode: form.countryCode || null,
    taxClass: form.taxClass,
    percent: fromMinor(percent, PERCENT_DIGITS),
    name: form.name,
    regionCode: form.regionCode,
    postalCodes: listOf(form.postalCodes, /[;,\n]/),
    cities: listOf(form.cities, /[;\n]/),
    priority,
    taxesShipping: form.taxesShipping,
    category: category ?? null,
    exemptionReason: category === 'EXEMPT' || category === 'EXPORT' ? form.exemptionReason : null,
  }
}

/** Whether a rate uses a field that the form folds away. */
export const isAdvanced = (rate: TaxRate) =>
  rate.regionCode !== null || rate.postalCodes.length + rate.cities.length > 0 || rate.priority !== 1 || !rate.taxesShipping
