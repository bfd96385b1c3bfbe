import { expect, it, vi } from 'vitest'
import { placed, purchased, viewed } from './events'
import { providers } from './providers'
import { report } from './tags'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })

vi.mock('./tags', () => ({ report: vi.fn() }))
vi.mock('./track', () => ({ tagAnalytics: undefined, tagAds: undefined, tagMeta: undefined, tagPlausible: 'shop.example' }))
vi.mock('./queries', () => ({
  includedTax: async () => 19,
  orderOf: async () => ({
    number: 'P-1',
    total: euros('124.95'),
    taxTotal: euros('0.00'),
    includedTax: euros('19.95'),
    items: [{ productId: 'v1', sku: 'W 1', name: 'Wine', quantity: 2, total: euros('119.00'), tax: euros('19.00') }],
  }),
}))

it('reports values without the tax that prices include', async () => {
  await viewed({ id: 'v1', sku: 'W-1', name: 'Wine', price: euros('59.50') }, 'g1')
  placed('o1')
  await purchased('o1')
  expect(vi.mocked(report).mock.calls.flat()).toMatchObject([
    { name: 'view_item', value: 50, items: [{ item_id: 'W-1', price: 50 }] },
    { name: 'purchase', value: 100, shipping: 5, tax: 19.95, items: [{ item_id: 'v1', price: 50, quantity: 2 }] },
  ])
})

it('lets a visit that only views a product bounce at Plausible', () => {
  const fetch = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response())
  const send = providers[0]?.start('shop.example', [])
  for (const name of ['view_item', 'add_to_cart'] as const) send?.({ name })
  expect(fetch.mock.calls.map(([, request]) => JSON.parse(request?.body as string).interactive)).toEqual([false, true])
  fetch.mockRestore()
})
