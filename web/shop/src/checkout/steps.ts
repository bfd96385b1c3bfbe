import { faultsOf } from './address'
import type { AddressForm } from './address'
import type { Reach } from './destinations'

export const STEPS = ['address', 'payment', 'review'] as const
export type Step = (typeof STEPS)[number]

/** What has been entered so far. */
export interface Entered {
  address: AddressForm | null
  /** The billing address, if it differs from the shipping address. */
  billing?: AddressForm | null
  /** The id of the chosen shipping method, by country code. */
  shippingMethods?: Record<string, string | null>
  paymentMethod: string | null
}

/** The unlocked steps: the completed ones and the first incomplete one. */
export function openSteps({ address, paymentMethod }: Entered, isServed?: Reach['isServed']): readonly Step[] {
  if (!address || faultsOf(address, isServed).length > 0) return ['address']
  return paymentMethod ? STEPS : ['address', 'payment']
}

/** The step that a URL asks for, or the furthest one that is open. */
export function stepOf(wanted: string, open: readonly Step[]): Step {
  return open.find((step) => step === wanted) ?? open[open.length - 1] ?? 'address'
}
