import type { UserError } from '@/graphql/errors'
import type { ResultOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { WORLD, homeCountry, standardCode } from './countries'
import { findRegion, isPostalCode, localFields } from './countryRules'
import type { CountryRules } from './countryRules'
import type { Reach } from '../shipping/destinations'
import type { AddressFields } from '../documents'

/** An address in a form: every field is a string, possibly empty. */
export interface AddressForm {
  fullName: string
  company: string
  line1: string
  line2: string
  postalCode: string
  city: string
  regionCode: string
  countryCode: string
  phone: string
}

export type Address = ResultOf<typeof AddressFields>
export type AddressField = keyof AddressForm

/** The error code for a country that the shop does not ship to. */
export const NOT_SERVED = 'DESTINATION_NOT_SERVED'

const LONGEST: Record<AddressField, number> = {
  fullName: 200,
  company: 200,
  line1: 200,
  line2: 200,
  postalCode: 20,
  city: 100,
  regionCode: 100,
  countryCode: 2,
  phone: 40,
}

const ALWAYS_REQUIRED: readonly AddressField[] = ['fullName', 'line1', 'countryCode']
const FIELDS = Object.keys(LONGEST) as AddressField[]

/** Starts with the shop's own country, or else with one that is served. */
export function emptyAddress({ countries }: Pick<Reach, 'countries'> = { countries: WORLD }): AddressForm {
  const home = homeCountry(useShop().shop.value)
  const countryCode = countries.includes(home) ? home : (countries[0] ?? home)
  return { fullName: '', company: '', line1: '', line2: '', postalCode: '', city: '', regionCode: '', countryCode, phone: '' }
}

/** Trims every field, and adds those that an address stored by an earlier release lacks. */
const trimmed = (address: Partial<Record<AddressField, string | null>>) =>
  Object.fromEntries(FIELDS.map((name) => [name, address[name]?.trim() ?? ''])) as unknown as AddressForm

/** Empties the fields that the form does not show for the country. Until then they keep what was typed or autofilled. */
export function withoutUnused(form: AddressForm, rules?: CountryRules): AddressForm {
  if (!rules) return { ...form }
  const shown = Object.fromEntries(localFields(rules).map(({ name }) => [name, form[name]]))
  const address = { ...form, city: '', regionCode: '', postalCode: '', ...shown }
  return rules.regions.length > 0 ? { ...address, regionCode: findRegion(rules, address.regionCode)?.code ?? '' } : address
}

/** The invalid fields, with the keys of their error texts. Without `rules`, checks only what holds in every country. */
export function faultsOf(
  form: AddressForm,
  isServed: Reach['isServed'] = () => true,
  rules?: CountryRules,
): { name: AddressField; key: string }[] {
  const address = trimmed(withoutUnused(form, rules))
  const local = rules ? localFields(rules).filter(({ required }) => required) : []
  const required = [...ALWAYS_REQUIRED, ...local.map(({ name }) => name)]
  const faults = FIELDS.flatMap((name) => {
    const text = address[name]
    if (text.length > LONGEST[name] || (text === '' && required.includes(name))) return { name, key: `checkout.errors.${name}` }
    const isMalformed = name === 'postalCode' && text !== '' && rules && !isPostalCode(rules, text)
    return isMalformed ? { name, key: 'checkout.errors.postalCodeFormat' } : []
  })
  if (isServed(address.countryCode)) return faults
  return [...faults, { name: 'countryCode', key: `checkout.errors.${NOT_SERVED}` }]
}

/** The server's errors about addresses, by form field. Those of the billing address keep their prefix. */
export const ofAddress = (errors: readonly UserError[]): UserError[] =>
  errors.flatMap((error) => {
    if (error.code === NOT_SERVED) return { ...error, field: ['countryCode'] }
    if (error.field?.[0] === 'billingAddress') return error
    return error.field?.[0] === 'shippingAddress' ? { ...error, field: error.field.slice(1) } : []
  })

/** The address as an input: trimmed, with null for empty optional fields. */
export function toInput(form: AddressForm): Omit<Address, 'formatted'> {
  const { company, line2, regionCode, phone, ...rest } = trimmed(form)
  return { ...rest, company: company || null, line2: line2 || null, regionCode: regionCode || null, phone: phone || null }
}

export function toForm(address: Omit<Address, 'formatted'>): AddressForm {
  return { ...trimmed(address), countryCode: standardCode(address.countryCode) }
}

const comparable = (text: string) => text.replace(/\s/g, '').toLowerCase()

/** Ignores case and spaces, which the server may normalise. */
export const isSameAddress = (one: AddressForm, other: AddressForm) => FIELDS.every((name) => comparable(one[name]) === comparable(other[name]))
