import { describe, expect, it } from 'vitest'
import { batchesOf, lookAhead, runRounds } from './rounds'
import type { Batch, Handled, Progress } from './rounds'

const handled = (count: number, more = false): Handled => ({
  items: Array.from({ length: count }, () => ({ queue: 'orders.cart.events.queue' })),
  missing: [],
  more,
  until: 'then',
})

async function run(batches: Batch[], responses: (Handled | null)[], isStopped = () => false) {
  const asked: (string | null)[] = []
  const reports: Progress[] = []
  const ask = (_: Batch, until: string | null) => {
    asked.push(until)
    return Promise.resolve(responses.shift() ?? null)
  }
  const isDone = await runRounds(batches, ask, { isStopped, onProgress: (progress) => reports.push(progress) })
  return { isDone, asked, handled: reports.at(-1)?.handled ?? 0 }
}

describe('batches of dead letters', () => {
  it('belong to one service each, and are limited in size', () => {
    const deadLetters = Array.from({ length: 250 }, (_, index) => ({ id: `${index}`, service: index < 220 ? 'cart' : 'orders' }))
    const batches = batchesOf(deadLetters)
    expect(batches.map((batch) => [batch.service, batch.ids?.length])).toEqual([
      ['cart', 100],
      ['cart', 100],
      ['cart', 20],
      ['orders', 30],
    ])
  })
})

describe('rounds', () => {
  it('continue until nothing is left, with the same cut-off time', async () => {
    const result = await run([{ service: 'cart', all: true }], [handled(200, true), handled(200, true), handled(3)])
    expect(result).toEqual({ isDone: true, asked: [null, 'then', 'then'], handled: 403 })
  })

  it('end when a round handles nothing, even if more remain', async () => {
    expect(await run([{ service: 'cart', all: true }], [handled(0, true)])).toMatchObject({ isDone: true, handled: 0 })
  })

  it('end at the first failure, and keep the count so far', async () => {
    const result = await run([{ service: 'cart', all: true }], [handled(200, true), null])
    expect(result).toMatchObject({ isDone: false, handled: 200 })
  })

  it('can be stopped in between', async () => {
    let rounds = 0
    const result = await run([{ service: 'cart', all: true }], [handled(1, true), handled(1, true)], () => rounds++ > 0)
    expect(result).toMatchObject({ isDone: false, handled: 1 })
  })
})

it('are previewed with one request per batch, which reports whether more remain', async () => {
  const progress = await lookAhead([{ service: 'cart', all: true }, { service: 'orders', all: true }], () =>
    Promise.resolve(handled(5, true)),
  )
  expect(progress).toMatchObject({ handled: 10, more: true })
  expect(progress?.queues.get('orders.cart.events.queue')).toBe(10)
})
