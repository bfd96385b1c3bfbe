import type { AnyVariables, TypedDocumentNode } from '@urql/core'
import type { UserError } from '@/graphql/errors'
import {
  CreateDiscountMutation,
  CreateMethodMutation,
  CreateProductMutation,
  DeleteMethodMutation,
  DeleteProductMutation,
  DisableDiscountMutation,
  RemoveRateMutation,
  RemoveZoneMutation,
  SampleDiscountsQuery,
  SampleSettingsQuery,
  SetRateMutation,
  SetZoneMutation,
  UpdateDiscountMutation,
} from './documents'

type Send = <Data, Variables extends AnyVariables>(document: TypedDocumentNode<Data, Variables>, variables: NoInfer<Variables>) => Promise<Data>

/** Sends requests as an admin. Both functions reject if a request fails. */
export interface AdminApi {
  query: Send
  mutate: Send
}

/** A change that the shop refused. */
export class Refused extends Error {
  constructor(readonly userErrors: readonly UserError[]) {
    super(userErrors[0]?.code)
  }
}

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })

// `removeDemoData` recognises the offers by these values: see services/cart/src/pricing/handlers/demo_samples.rs.
const ZONES = [
  { countryCode: 'DE', shipping: euros('4.90'), freeFrom: euros('60.00'), taxPercent: '19', taxIncluded: true },
  { countryCode: 'US', shipping: euros('14.90'), freeFrom: null, taxPercent: '5', taxIncluded: false },
  { countryCode: null, shipping: euros('19.90'), freeFrom: null, taxPercent: '0', taxIncluded: true },
]
const RATES = [
  { countryCode: 'DE', regionCode: null, taxClass: 'reduced-rate', percent: '7' },
  { countryCode: 'US', regionCode: 'NY', taxClass: 'standard', percent: '8.875' },
]
const METHODS = [
  { countryCode: 'DE', name: 'Demo express', price: euros('12.90'), maxSubtotal: euros('200.00'), minDays: 1, maxDays: 2 },
  { countryCode: 'DE', name: 'Demo shop counter', price: euros('0.00'), pickup: true, description: 'Teststraße 1, Berlin. Monday to Saturday, 10:00 to 18:00.' },
]
// All of the demo's own products are shipped.
const TASTING = { sku: 'DEMOSAMPLETASTING', name: 'Online tea tasting', price: euros('25.00'), stockQuantity: 1000, requiresShipping: false }
const SALE = 'Demo tea sale'
const LIMITED_USES = 3
const CODES = [
  { code: 'WELCOME10', name: 'Welcome discount', target: 'ORDER', percent: '10' },
  { code: 'SHIPFREE', name: 'Free shipping', target: 'SHIPPING', percent: '100' },
  { code: 'FIRST3', name: 'Early bird', target: 'ORDER', amount: euros('5.00'), minSubtotal: euros('30.00'), usageLimit: LIMITED_USES },
] as const

async function done(sent: Promise<Record<string, { userErrors: readonly UserError[] }>>) {
  const errors = Object.values(await sent).flatMap(({ userErrors }) => userErrors)
  if (errors.length > 0) throw new Refused(errors)
}

async function sampleDiscounts({ query }: AdminApi) {
  const searches = [SALE, ...CODES.map(({ code }) => code)]
  const pages = await Promise.all(searches.map((search) => query(SampleDiscountsQuery, { search })))
  const found = pages.flatMap(({ discounts }) => discounts.edges.map(({ node }) => node))
  return found.filter(({ code, name }) => (code ? CODES.some((sample) => sample.code === code.toUpperCase()) : name === SALE))
}

async function settingsOf({ query }: AdminApi) {
  const settings = await query(SampleSettingsQuery, {})
  const zones = settings.destinations.filter(({ shipping }) => shipping.currencyCode === 'EUR')
  const rates = settings.taxRates.edges.map(({ node }) => node).filter(({ postalCodes, cities }) => postalCodes.length + cities.length === 0)
  return {
    teaId: settings.categories.find(({ name }) => name === 'Tea')?.id,
    products: settings.products.edges.map(({ node }) => node).filter(({ sku }) => sku === TASTING.sku),
    methods: settings.shippingMethods.filter(({ name, isDefault }) => !isDefault && METHODS.some((sample) => sample.name === name)),
    zoneOf: (sample: (typeof ZONES)[number]) => zones.find(({ countryCode }) => countryCode === sample.countryCode),
    rateOf: (sample: (typeof RATES)[number]) =>
      rates.find((rate) => rate.countryCode === sample.countryCode && rate.regionCode === sample.regionCode && rate.taxClass === sample.taxClass),
  }
}

/** Creates the missing samples and enables their discounts. Existing zones and rates stay as they are. */
export async function addSamples(api: AdminApi) {
  const { mutate } = api
  const { teaId, products, methods, zoneOf, rateOf } = await settingsOf(api)
  for (const input of ZONES) if (!zoneOf(input)) await done(mutate(SetZoneMutation, { input }))
  for (const input of RATES) if (!rateOf(input)) await done(mutate(SetRateMutation, { input }))
  for (const input of METHODS) if (!methods.some(({ name }) => name === input.name)) await done(mutate(CreateMethodMutation, { input }))
  if (products.length === 0) await done(mutate(CreateProductMutation, { input: TASTING }))

  const discounts = await sampleDiscounts(api)
  for (const { id, code, status, usageCount } of discounts) {
    if (code === 'FIRST3') await done(mutate(UpdateDiscountMutation, { input: { id, disabled: false, usageLimit: usageCount + LIMITED_USES } }))
    else if (status === 'DISABLED') await done(mutate(UpdateDiscountMutation, { input: { id, disabled: false } }))
  }
  for (const input of CODES) {
    if (!discounts.some(({ code }) => code?.toUpperCase() === input.code)) await done(mutate(CreateDiscountMutation, { input }))
  }
  if (teaId && !discounts.some(({ code }) => !code)) {
    await done(mutate(CreateDiscountMutation, { input: { name: SALE, target: 'PRODUCT', percent: '15', categoryIds: [teaId] } }))
  }
}

/** Disables the sample discounts, and deletes the sample product and shipping methods. Returns the settings before that. */
async function removeSampleOffers(api: AdminApi) {
  const { mutate } = api
  for (const { id, status } of await sampleDiscounts(api)) {
    if (status !== 'DISABLED') await done(mutate(DisableDiscountMutation, { input: { id } }))
  }
  const settings = await settingsOf(api)
  for (const { id } of settings.methods) await done(mutate(DeleteMethodMutation, { input: { id } }))
  for (const { id } of settings.products) await done(mutate(DeleteProductMutation, { input: { id } }))
  return settings
}

/** Undoes `addSamples`. Zones and rates with other values than the samples stay. */
export async function removeSamples(api: AdminApi) {
  const { mutate } = api
  const { zoneOf, rateOf } = await removeSampleOffers(api)
  for (const sample of RATES) {
    const rate = rateOf(sample)
    if (rate && Number(rate.percent) === Number(sample.percent)) await done(mutate(RemoveRateMutation, { input: { id: rate.id } }))
  }
  for (const sample of ZONES) {
    const zone = zoneOf(sample)
    if (!zone || zone.shipping.amount !== sample.shipping.amount || zone.freeFrom?.amount !== sample.freeFrom?.amount) continue
    if (Number(zone.taxPercent) !== Number(sample.taxPercent) || zone.taxIncluded !== sample.taxIncluded) continue
    await done(mutate(RemoveZoneMutation, { input: { countryCode: sample.countryCode, currencyCode: 'EUR' } }))
  }
}
