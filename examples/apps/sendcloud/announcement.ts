// Turns `label.buy` into the body of Sendcloud's `POST /shipments/announce`. No I/O.
import type { Address, Item, Parcel } from './protocol.ts'
import { splitStreet } from './street.ts'

/** Sendcloud has no test keys. This option, the unstamped letter, is never charged. */
export const TEST_OPTION = 'sendcloud:letter'
const NEEDS_HOUSE_NUMBER = ['AT', 'BE', 'CH', 'DE', 'NL']
const NEEDS_REGION = ['AU', 'BR', 'CA', 'IN', 'IT', 'MX', 'US']

/** A request that staff must correct, with the reason in the console's languages. */
export class Refusal extends Error {
  readonly german: string

  constructor(english: string, german: string) {
    super(english)
    this.german = german
  }

  textIn(language: string) {
    return language === 'de' ? this.german : this.message
  }
}

/** Returns the body without its `external_reference_id`, or throws a `Refusal`. */
export function announcement(request: Parcel, option: string) {
  if (request.amountToCollect) {
    throw new Refusal(
      'This app cannot buy labels for cash on delivery. Buy the label elsewhere, and ship the order by hand.',
      'Diese App kann keine Etiketten für Nachnahme kaufen. Kaufen Sie das Etikett anderswo und versenden Sie die Bestellung von Hand.',
    )
  }
  const export_type = request.recipient.company ? 'commercial_b2b' : 'commercial_b2c'
  const customs = { invoice_number: request.orderNumber, export_reason: 'commercial_goods', export_type }
  // Under the Windsor Framework, carriers declare the contents of parcels from Great Britain to Northern Ireland.
  const entersNorthernIreland = request.sender.countryCode === 'GB' && !inNorthernIreland(request.sender) && inNorthernIreland(request.recipient)
  const parcel_items = request.needsCustoms ? request.items.map(customsItem) : entersNorthernIreland ? request.items.map((item) => describedItem(item, request)) : undefined
  const weight = { value: (request.weightGrams / 1000).toFixed(3), unit: 'kg' }
  return {
    order_number: request.orderNumber,
    from_address: addressOf(request.sender, "The sender's address", 'Der Absenderadresse'),
    to_address: { ...addressOf(request.recipient, 'The shipping address', 'Der Lieferadresse'), email: request.email ?? undefined },
    ship_with: { type: 'shipping_option_code', properties: { shipping_option_code: request.test ? TEST_OPTION : option } },
    label_details: { mime_type: 'application/pdf', dpi: 72 },
    customs_information: request.needsCustoms ? customs : undefined,
    parcels: [{ weight, parcel_items }],
  }
}

/** Returns the option of the order's shipping method, if it has one. */
export function optionOf({ shippingMethodId, shippingOptionId, shippingMethodName }: Parcel, options: Map<string, string>) {
  return [shippingOptionId, shippingMethodId, shippingMethodName, '*'].map((name) => name && options.get(name)).find(Boolean) || undefined
}

export function refuseMethod({ shippingMethodName }: Parcel): never {
  const name = JSON.stringify(shippingMethodName ?? '*')
  const [english, german] = shippingMethodName ? [`The shipping method ${name}`, `Die Versandart ${name}`] : ['The default shipping method', 'Die Standardversandart']
  throw new Refusal(
    `${english} has no Sendcloud option. Add ${name} to the app's SENDCLOUD_OPTIONS, and restart the app.`,
    `${german} hat keine Sendcloud-Option. Ergänzen Sie ${name} in SENDCLOUD_OPTIONS und starten Sie die App neu.`,
  )
}

function addressOf(address: Address, english: string, german: string) {
  const { countryCode, regionCode } = address
  const { street, number, extra } = splitStreet(address)
  if (!number && NEEDS_HOUSE_NUMBER.includes(countryCode)) {
    throw new Refusal(
      `${english} has no house number. Add it after the street, or 0 if the building has none.`,
      `${german} fehlt die Hausnummer. Ergänzen Sie sie nach der Straße, oder 0, wenn das Gebäude keine hat.`,
    )
  }
  return {
    name: address.fullName ?? address.company ?? undefined,
    company_name: address.company ?? undefined,
    address_line_1: street,
    house_number: number,
    address_line_2: extra,
    postal_code: address.postalCode ?? undefined,
    city: address.city ?? undefined,
    state_province_code: regionCode && NEEDS_REGION.includes(countryCode) ? `${countryCode}-${regionCode}` : undefined,
    country_code: countryCode,
    phone_number: address.phone ?? undefined,
  }
}

const inNorthernIreland = ({ countryCode, postalCode }: Address) => countryCode === 'GB' && /^\s*BT/i.test(postalCode ?? '')

function customsItem(item: Item) {
  const { name, weightGrams, tariffCode, originCountry } = item
  if (!weightGrams || !tariffCode || !originCountry) {
    throw new Refusal(
      `Customs need the weight, tariff code and origin of "${name}". If it is not a product, buy the label in Sendcloud, and ship the order by hand.`,
      `Der Zoll braucht Gewicht, Zolltarifnummer und Ursprung von "${name}". Ist es kein Produkt, kaufen Sie das Etikett in Sendcloud und versenden Sie von Hand.`,
    )
  }
  return parcelItem(item, weightGrams)
}

/** An item needs a weight. One without it gets the average of the parcel's units. */
function describedItem(item: Item, { weightGrams, items }: Parcel) {
  const units = items.reduce((sum, { quantity }) => sum + quantity, 0)
  return parcelItem(item, item.weightGrams ?? Math.max(1, Math.floor(weightGrams / units)))
}

function parcelItem({ name, sku, quantity, unitValue, tariffCode, originCountry }: Item, weightGrams: number) {
  return {
    description: [...name].slice(0, 255).join(''),
    sku: sku ?? undefined,
    quantity,
    weight: { value: weightGrams / 1000, unit: 'kg' },
    price: { value: unitValue.amount, currency: unitValue.currencyCode },
    hs_code: tariffCode ?? undefined,
    origin_country: originCountry ?? undefined,
  }
}
