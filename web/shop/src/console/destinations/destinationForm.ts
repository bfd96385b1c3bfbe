import type { Destination } from '@/checkout/destinations'
import type { VariablesOf } from '@/graphql/tada'
import { readMoney, readPercent } from '../parts/numbers'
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
}

/** A zone is identified by its country and currency. */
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

/** The parsed numeric fields; null for an invalid one. */
export function read({ currencyCode, shipping, freeFrom, taxPercent }: DestinationForm) {
  return {
    shipping: readMoney(shipping, currencyCode),
    freeFrom: freeFrom.trim() === '' ? undefined : readMoney(freeFrom, currencyCode),
    taxPercent: readPercent(taxPercent),
  }
}

/** Null while a field is invalid or missing. */
export function toInput(form: DestinationForm): Input | null {
  const { shipping, freeFrom, taxPercent } = read(form)
  if (!form.currencyCode || !shipping || freeFrom === null || !taxPercent) return null
  const { taxIncluded, shippingTax } = form
  return { countryCode: form.countryCode || null, shipping, freeFrom: freeFrom ?? null, taxPercent, taxIncluded, shippingTax }
}
