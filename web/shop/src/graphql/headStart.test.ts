import { afterEach, expect, it, vi } from 'vitest'
import { preloadsSettled, preload, bodyOf, fetchOrTake, takePreloaded } from './headStart'

const request = (operationName: string) => ({ operationName, query: `query ${operationName} { products }`, variables: {} })
const ask = (operationName: string, signal?: AbortSignal) =>
  fetchOrTake('/graphql', { method: 'POST', body: bodyOf(request(operationName)), signal })

/** A mock gateway that responds when the test says so. An aborted request fails, as in a browser. */
function gateway() {
  const resolvers: ((response: Response) => void)[] = []
  const fetched = vi.fn<typeof fetch>((_, init) => {
    init?.signal?.throwIfAborted()
    return new Promise((resolve) => resolvers.push(resolve))
  })
  vi.stubGlobal('fetch', fetched)
  return { fetched, resolvers }
}

afterEach(() => vi.unstubAllGlobals())

it('a preloaded response is used once, and later requests go to the server', async () => {
  const { fetched, resolvers } = gateway()
  void preload(request('one')).catch(() => undefined)
  const taken = ask('one')
  expect(fetched).toHaveBeenCalledTimes(1)
  resolvers[0]?.(new Response('first'))
  expect(await (await taken).text()).toBe('first')
  void ask('one')
  expect(fetched).toHaveBeenCalledTimes(2)
})

it('an aborted request does not wait for the preloaded response', async () => {
  const { resolvers } = gateway()
  void preload(request('two')).catch(() => undefined)
  const left = new AbortController()
  const taken = ask('two', left.signal)
  left.abort()
  await expect(taken).rejects.toThrow('abort')
  expect(resolvers).toHaveLength(1)
})

it('responses that have arrived are returned at once, and only once', async () => {
  const { fetched, resolvers } = gateway()
  const data = preload(request('three'))
  expect(takePreloaded()).toEqual([])
  resolvers[0]?.(Response.json({ data: { products: [] } }))
  expect(await data).toEqual({ products: [] })
  expect(takePreloaded()).toEqual([{ request: request('three'), data: { products: [] } }])
  void ask('three')
  expect(fetched).toHaveBeenCalledTimes(2)
})

it('a response with errors is left to the page’s own request', async () => {
  const { fetched, resolvers } = gateway()
  const data = preload(request('four'))
  resolvers[0]?.(Response.json({ data: { products: [] }, errors: [{ message: 'half of it' }] }))
  expect(await data).toBeUndefined()
  expect(takePreloaded()).toEqual([])
  expect(await (await ask('four')).json()).toHaveProperty('errors')
  expect(fetched).toHaveBeenCalledTimes(1)
})

it('waiting for preloaded responses times out', async () => {
  vi.useFakeTimers()
  gateway()
  void preload(request('five'))
  const waited = preloadsSettled(100)
  await vi.advanceTimersByTimeAsync(100)
  await waited
  vi.useRealTimers()
})
