import type { Destination } from '@/checkout/destinations'
import type { VariablesOf } from '@/graphql/tada'
import { readMoney, readPercent } from '../parts/numbers'
import type { SetDestinationMutation } from './documents'
import type { Zone } from './methodForm'

type Input = Omit<VariablesOf<typeof SetDestinationMutation>['input'], 'idempotencyKey'>

/** A destination as it stands in the form: numbers are text, as they are typed. */
export interface DestinationForm {
  /** Empty: everywhere else. */
  countryCode: string
  /** Empty until it is known what the shop sells in. */
  currencyCode: string
  shipping: string
  /** Empty: never. */
  freeFrom: string
  taxPercent: string
  taxIncluded: boolean
  shippingTax: Zone['shippingTax']
}

/** There is one destination for a country in a currency. */
export const keyOf = ({ countryCode, shipping }: Pick<Destination, 'countryCode' | 'shipping'>) =>
  `${countryCode ?? ''} ${shipping.currencyCode}`

export const SHIPPING_TAXES = ['PROPORTIONAL', 'HIGHEST_RATE', 'UNTAXED'] as const

export function formOf(destination: Zone | null, typed: (amount: string) => string): DestinationForm {
  return {
    countryCode: destination?.countryCode ?? '',
    currencyCode: destination?.shipping.currencyCode ?? '',
    shipping: typed(destination?.shipping.amount ?? ''),
    freeFrom: typed(destination?.freeFrom?.amount ?? ''),
    taxPercent: typed(destination?.taxPercent ?? '0'),
    taxIncluded: destination?.taxIncluded ?? true,
    shippingTax: destination?.shippingTax ?? 'PROPORTIONAL',
  }
}

/** What the server takes, field by field; null where somebody typed what is no such number. */
export function read({ currencyCode, shipping, freeFrom, taxPercent }: DestinationForm) {
  return {
    shipping: readMoney(shipping, currencyCode),
    freeFrom: freeFrom.trim() === '' ? undefined : readMoney(freeFrom, currencyCode),
    taxPercent: readPercent(taxPercent),
  }
}

/** Null as long as something in the form is wrong or missing. */
export function toInput(form: DestinationForm): Input | null {
  const { shipping, freeFrom, taxPercent } = read(form)
  if (!form.currencyCode || !shipping || freeFrom === null || !taxPercent) return null
  const { taxIncluded, shippingTax } = form
  return { countryCode: form.countryCode || null, shipping, freeFrom: freeFrom ?? null, taxPercent, taxIncluded, shippingTax }
}
