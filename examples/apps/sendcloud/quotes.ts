// Answers `label.quote` from Sendcloud's `POST /shipping-options`.
import { announcement, optionOf, Refusal } from './announcement.ts'
import type { Sendcloud, ShippingOption } from './api.ts'
import { options } from './labels.ts'
import type { Parcel, Quote } from './protocol.ts'

const MAX_SERVICES = 50

/** The app sends no service point and prints every label, so it cannot buy the other options. */
const isUsable = ({ code, requirements, functionalities }: ShippingOption) =>
  code.length <= 100 && !requirements?.is_service_point_required && !functionalities?.returns && !functionalities?.labelless

function serviceOf({ code, name, quotes }: ShippingOption) {
  const total = quotes?.[0]?.price?.total
  // The shop refuses more decimal places than the currency has.
  const price = total ? { amount: total.value.replace(/(\.\d\d)0+$/, '$1'), currencyCode: total.currency } : null
  return { id: code, name: [...(name || code)].slice(0, 100).join(''), price }
}

export async function quoteLabel(sendcloud: Sendcloud, parcel: Parcel): Promise<Quote> {
  try {
    const usual = optionOf(parcel, options)
    const { from_address, to_address, parcels } = announcement(parcel, usual ?? '')
    const place = ({ country_code, postal_code, city, state_province_code }: typeof from_address) => ({ country_code, postal_code, city, state_province_code })
    const body = { from_address: place(from_address), to_address: place(to_address), parcels: parcels.map(({ weight }) => ({ weight })), calculate_quotes: true }
    const { data } = await sendcloud.call<ShippingOption[] | null>('POST', '/shipping-options', [], body)

    // An option comes once for each contract. The usual one is first, and the cheapest follow.
    const offered = (data ?? []).filter(isUsable).filter(({ code }, index, all) => all.findIndex((it) => it.code === code) === index)
    const rank = ({ id, price }: Quote['services'][number]) => (id === usual ? -1 : Number(price?.amount ?? Number.MAX_SAFE_INTEGER))
    const services = offered.map(serviceOf).sort((a, b) => rank(a) - rank(b)).slice(0, MAX_SERVICES)
    return { services, defaultServiceId: services.find(({ id }) => id === usual)?.id }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return { services: [], message: error.textIn(parcel.language) }
  }
}
