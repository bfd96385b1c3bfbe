import { useSessionStorage } from '@vueuse/core'
import type { AddressForm } from './address/address'

/** What has been entered so far, valid or not. */
export interface Entered {
  /** Kept only until the guest has it, so that it never undoes a later correction. */
  email?: string
  newsletter?: boolean
  reminder?: boolean
  downloadConsent?: boolean
  address: AddressForm | null
  saveAddress?: boolean
  /** The billing address, if it differs from the shipping address. */
  billing?: AddressForm | null
  /** The id of the chosen shipping method, by country code. */
  shippingMethods?: Record<string, string | null>
  paymentMethod: string | null
  note?: string
  /** The values of custom fields, by their names in the form. */
  fields?: Record<string, string>
  /** The cart that was last sent with this note and consent. */
  sentCartId?: string
}

/** The data entered at checkout. It is personal, so only this tab keeps it, until a logout. */
export const useEntered = () => useSessionStorage<Entered>('prost.checkout', { address: null, paymentMethod: null })
