import type { ResultOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import { readInteger, readTaxRate } from '../parts/forms/numbers'
import type { TaxRatesQuery } from './documents'

export type TaxRate = ResultOf<typeof TaxRatesQuery>['taxRates']['edges'][number]['node']

/** The categories of a 0 % rate. Any higher rate is STANDARD. */
export const UNTAXED_CATEGORIES = ['ZERO', 'EXEMPT', 'EXPORT'] as const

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

export const readPriority = (text: string) => readInteger(text, 0, HIGHEST_PRIORITY)

export const listOf = (text: string, separator: RegExp) =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean)

/** Returns the input of `setTaxRate`; null while a number is invalid. */
export function toInput(form: TaxRateForm) {
  const percent = readTaxRate(form.percent)
  const priority = readPriority(form.priority)
  if (percent === null || priority === null) return null
  const category = isZero(percent) ? UNTAXED_CATEGORIES.find((known) => known === form.category) : undefined
  return {
    countryCode: form.countryCode || null,
    taxClass: form.taxClass,
    percent,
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
