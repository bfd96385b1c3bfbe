import type { ResultOf } from '@/graphql/tada'
import { digitsOfCurrency, toMinor } from '@/ui/money'
import { readInteger, readMoney, typedIn } from '../parts/forms/numbers'
import { integerProblem, isBlank, lengthProblem } from '../parts/forms/problems'
import type { Problem } from '../parts/forms/problems'
import type { DestinationTableQuery } from './documents'
import { patternsOf } from './places'

export type Method = ResultOf<typeof DestinationTableQuery>['shippingMethods'][number]

export const MAX_METHODS = 20
const MAX_NAME_LENGTH = 100
const MAX_DESCRIPTION_LENGTH = 500
const MAX_DAYS = 365
const MAX_GRAMS = 1_000_000_000

/** A shipping method in the form. Numbers are text, as typed. */
export function methodFormOf(method: Method | null, locale: string) {
  return {
    kind: method?.pickup ? 'pickup' : 'delivery',
    locationId: method?.locationId ?? '',
    /** Empty for the seller's address. */
    pickupCountry: method?.pickupPlace?.countryCode ?? '',
    pickupRegion: method?.pickupPlace?.regionCode ?? '',
    pickupPostalCode: method?.pickupPlace?.postalCode ?? '',
    pickupCity: method?.pickupPlace?.city ?? '',
    name: method?.name ?? '',
    description: method?.description ?? '',
    price: typedIn(locale, method?.price.amount),
    freeFrom: typedIn(locale, method?.freeFrom?.amount),
    minDays: String(method?.minDays ?? ''),
    maxDays: String(method?.maxDays ?? ''),
    minWeightGrams: String(method?.minWeightGrams ?? ''),
    maxWeightGrams: String(method?.maxWeightGrams ?? ''),
    minSubtotal: typedIn(locale, method?.minSubtotal?.amount),
    maxSubtotal: typedIn(locale, method?.maxSubtotal?.amount),
    regions: method?.regions ?? [],
    excludedRegions: method?.excludedRegions ?? [],
    postalCodes: method?.postalCodes.join('; ') ?? '',
    excludedPostalCodes: method?.excludedPostalCodes.join('; ') ?? '',
  }
}

export type MethodForm = ReturnType<typeof methodFormOf>

function pickupPlaceOf({ kind, pickupCountry, pickupRegion, pickupPostalCode, pickupCity }: MethodForm) {
  if (kind !== 'pickup' || !pickupCountry) return null
  return { countryCode: pickupCountry, regionCode: pickupRegion.trim() || null, postalCode: pickupPostalCode.trim() || null, city: pickupCity.trim() || null }
}

/** The form as an input. Empty and invalid fields are null. */
export function methodInputOf(form: MethodForm, currencyCode: string) {
  return {
    pickup: form.kind === 'pickup',
    pickupPlace: pickupPlaceOf(form),
    locationId: (form.kind === 'pickup' && form.locationId) || null,
    name: form.name.trim() || null,
    description: form.description.trim() || null,
    price: readMoney(form.price, currencyCode),
    freeFrom: readMoney(form.freeFrom, currencyCode),
    minDays: readInteger(form.minDays, 0, MAX_DAYS),
    maxDays: readInteger(form.maxDays, 0, MAX_DAYS),
    minWeightGrams: readInteger(form.minWeightGrams, 0, MAX_GRAMS),
    maxWeightGrams: readInteger(form.maxWeightGrams, 0, MAX_GRAMS),
    minSubtotal: readMoney(form.minSubtotal, currencyCode),
    maxSubtotal: readMoney(form.maxSubtotal, currencyCode),
    regions: form.regions,
    excludedRegions: form.excludedRegions,
    postalCodes: patternsOf(form.postalCodes),
    excludedPostalCodes: patternsOf(form.excludedPostalCodes),
  }
}

const rangeProblem = (name: string, min: number | bigint | null, max: number | bigint | null): Problem | false =>
  min !== null && max !== null && max < min && { name, problem: 'belowMinimum' }

/** Only a zone's default method may have no name. */
export function methodProblemsOf(form: MethodForm, currencyCode: string, isDefault: boolean): Problem[] {
  const input = methodInputOf(form, currencyCode)
  const minor = (text: string) => toMinor(text, digitsOfCurrency(currencyCode))
  const problems: (Problem | false)[] = [
    !isDefault && !input.name && { name: 'name', problem: 'name' },
    lengthProblem('name', form.name, MAX_NAME_LENGTH),
    lengthProblem('description', form.description, MAX_DESCRIPTION_LENGTH),
    !input.price && { name: 'price', problem: 'amount' },
    ...(['freeFrom', 'minSubtotal', 'maxSubtotal'] as const).map((name) => !isBlank(form[name]) && !input[name] && { name, problem: 'amount' }),
    ...(['minDays', 'maxDays'] as const).map((name) => integerProblem(name, form[name], 0, MAX_DAYS)),
    ...(['minWeightGrams', 'maxWeightGrams'] as const).map((name) => integerProblem(name, form[name], 0, MAX_GRAMS)),
    rangeProblem('maxDays', input.minDays, input.maxDays),
    rangeProblem('maxWeightGrams', input.minWeightGrams, input.maxWeightGrams),
    rangeProblem('maxSubtotal', minor(form.minSubtotal), minor(form.maxSubtotal)),
  ]
  return problems.filter((problem) => problem !== false)
}
