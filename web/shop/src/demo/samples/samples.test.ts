import { expect, it } from 'vitest'
import { addSamples, removeSamples } from './samples'
import type { AdminApi } from './samples'

type Row = Record<string, unknown>
type Document = { definitions: { name: { value: string } }[] }

const connection = (rows: Row[]) => ({ edges: rows.map((node) => ({ node })) })

/** A shop in memory that understands the samples' operations. */
function fakeShop(zones: Row[] = []) {
  const tables = { Zone: zones, Rate: [] as Row[], Method: [] as Row[], Product: [] as Row[], Discount: [] as Row[] }
  let ids = 0

  const query = async (_: Document, { search }: { search?: string }) => ({
    discounts: connection(tables.Discount.filter(({ code, name }) => code === search || name === search)),
    destinations: [...tables.Zone],
    taxRates: connection(tables.Rate),
    shippingMethods: [...tables.Method],
    categories: [{ id: 'tea', name: 'Tea' }],
    products: connection(tables.Product),
  })

  async function mutate(document: Document, { input }: { input: Row }) {
    const [, verb, table] = /^([A-Z][a-z]+)Sample(\w+)$/.exec(document.definitions[0]?.name.value ?? '') ?? []
    const rows = tables[table as keyof typeof tables]
    const index = rows.findIndex((row) => (input.id ? row.id === input.id : row.countryCode === input.countryCode))
    if (verb === 'Set' || verb === 'Create') rows.push({ id: `id-${++ids}`, postalCodes: [], cities: [], status: 'ACTIVE', usageCount: 0, ...input })
    else if (verb === 'Remove' || verb === 'Delete') rows.splice(index, 1)
    else rows[index] = { ...rows[index], status: verb === 'Disable' ? 'DISABLED' : 'ACTIVE' }
    return { payload: { userErrors: [] } }
  }

  return {
    api: { query, mutate } as unknown as AdminApi,
    counts: () => Object.values(tables).map((rows) => rows.length),
    statuses: () => [...new Set(tables.Discount.map(({ status }) => status))],
  }
}

it('adds the samples once, removes them, and adds them again', async () => {
  const { api, counts, statuses } = fakeShop()
  await addSamples(api)
  await addSamples(api)
  expect(counts()).toEqual([3, 2, 2, 1, 4])
  await removeSamples(api)
  expect([counts(), statuses()]).toEqual([[0, 0, 0, 0, 4], ['DISABLED']])
  await addSamples(api)
  expect([counts(), statuses()]).toEqual([[3, 2, 2, 1, 4], ['ACTIVE']])
})

it('keeps a zone that the merchant has set', async () => {
  const own = { countryCode: 'DE', shipping: { amount: '3.00', currencyCode: 'EUR' }, freeFrom: null, taxPercent: '19', taxIncluded: true }
  const zones = [own]
  const { api } = fakeShop(zones)
  await addSamples(api)
  await removeSamples(api)
  expect(zones).toEqual([own])
})
