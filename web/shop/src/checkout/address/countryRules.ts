import type { ResultOf } from '@/graphql/tada'
import type { CountryQuery } from '../documents'

export type CountryRules = NonNullable<ResultOf<typeof CountryQuery>['country']>

const NAMES = { CITY: 'city', REGION: 'regionCode', POSTAL_CODE: 'postalCode' } as const

/** A field whose presence, label and position depend on the country. */
export interface LocalField {
  name: (typeof NAMES)[keyof typeof NAMES]
  label: string
  required: boolean
}

const UNTIL_LOADED: LocalField[] = [
  { name: 'postalCode', label: 'postal', required: true },
  { name: 'city', label: 'city', required: true },
]

/** The fields that a form shows, in order. An optional region without a list is not worth asking for. */
export function localFields(rules?: CountryRules): LocalField[] {
  if (!rules) return UNTIL_LOADED
  return rules.fields
    .filter(({ name, required }) => name !== 'REGION' || required || rules.regions.length > 0)
    .map(({ name, label, required }) => ({ name: NAMES[name], label, required }))
}

/** Finds a region by its code or any of its names, as autofill provides them. */
export function findRegion(rules: CountryRules | undefined, text: string) {
  const isSame = (known: string) => known.localeCompare(text.trim(), 'en', { sensitivity: 'base' }) === 0
  return rules?.regions.find(({ code, name, nativeName, printed }) => [code, name, nativeName, printed].some(isSame))
}

export function isPostalCode({ postalCodePattern }: CountryRules, text: string): boolean {
  return new RegExp(postalCodePattern ?? '').test(text.toUpperCase().replace(/[^\p{L}\p{N}]/gu, ''))
}
