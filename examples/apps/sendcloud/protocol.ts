// The label fields that this app uses. docs/apps-openapi.json describes all of them.
export type Money = { amount: string; currencyCode: string }

type AddressField = 'fullName' | 'company' | 'line1' | 'line2' | 'postalCode' | 'city' | 'regionCode' | 'phone'
export type Address = { countryCode: string } & Record<AddressField, string | null>

export type Item = {
  name: string
  sku: string | null
  quantity: number
  unitValue: Money
  weightGrams: number | null
  tariffCode: string | null
  originCountry: string | null
}

export type Parcel = {
  test: boolean
  orderNumber: string
  language: string
  shippingMethodId: string | null
  shippingMethodName: string | null
  shippingOptionId: string | null
  sender: Address
  recipient: Address
  email: string | null
  weightGrams: number
  items: Item[]
  needsCustoms: boolean
  amountToCollect: Money | null
}
export type BuyLabel = Parcel & { key: string; serviceId?: string | null; callbackUrl: string | null }
export type ReadTracking = { reference: string; callbackUrl: string | null }

export type AppRequest =
  | { type: 'label.quote'; data: Parcel }
  | { type: 'label.buy'; data: BuyLabel }
  | { type: 'label.void'; data: { reference: string } }
  | { type: 'tracking.read'; data: ReadTracking }

type Tracking = { carrier: string; number: string; url: string | null }
export type Purchase =
  | { status: 'bought'; reference: string; test: boolean; tracking: Tracking; pdf: string; customsPdf: string | null }
  | { status: 'failed'; message: string }
  | { status: 'voided' }

export type Quote = { services: { id: string; name: string; price: Money | null }[]; defaultServiceId?: string; message?: string }
export type Void = { status: 'voided' } | { status: 'refused'; message: string }
export type Progress = 'pending' | 'in_transit' | 'ready_for_pickup' | 'delivered' | 'problem' | 'returned'
export type TrackingReport = { status: Progress; at?: string; message?: string }
