import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { priceChanges } from './repricing'
import { variant } from './testVariant'
import { BATCH_SIZE, usePriceJob } from './usePriceJob'

it('after a lost response and a reload, repeats only that batch, with the same prices and key', async () => {
  const sent: unknown[] = []
  function respond({ variables: { input } }: MockRequest) {
    if (sent.push(input) === 2) throw new Error('lost')
    const results = input.items.map(({ sku }: { sku: string }) => ({ sku, userErrors: sku === '7' ? [{ code: 'PRODUCT_CHANGED' }] : [] }))
    return { updateProductsBySku: { results, userErrors: [] } }
  }
  const variants = Array.from({ length: BATCH_SIZE + 1 }, (_, index) => variant(String(index)))
  const first = onTestPage(usePriceJob, respond)
  await first.used.start(priceChanges(variants, { mode: 'increase', amount: '10', rounding: 'none' }))
  first.page.unmount()

  const { used } = onTestPage(usePriceJob, respond)
  await used.resume()
  expect(sent[1]).toMatchObject({ items: [{ price: { amount: '11.00' }, expectedVersion: 1 }] })
  expect(sent.slice(2)).toEqual([sent[1]])
  expect(used.job.value).toMatchObject({ waiting: [], skipped: [{ sku: '7' }] })
})
