import { flushPromises } from '@vue/test-utils'
import { computed, nextTick, ref, watch } from 'vue'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { graphql } from '@/graphql/tada'
import { usePolledQuery } from './usePolledQuery'

const EVERY_MS = 5_000
const Document = graphql('query Polled($about: String) { deadLetters(first: 1, about: $about) { items { queue } } }')

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  show('visible')
  vi.useRealTimers()
})

function show(state: 'visible' | 'hidden') {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state)
  document.dispatchEvent(new Event('visibilitychange'))
}

/** Mounts a polling page. `server.name` sets the next responses, and `asked` counts the requests. */
async function polling() {
  const server = { asked: 0, name: 'first' as string | null, takesMs: 0 }
  const about = ref('something')
  const { used: query, page } = onTestPage(
    () => usePolledQuery({ query: Document, variables: computed(() => ({ about: about.value })) }, EVERY_MS),
    async () => {
      server.asked += 1
      if (server.takesMs > 0) await new Promise((resolve) => setTimeout(resolve, server.takesMs))
      if (server.name === null) throw new TypeError('the connection was lost')
      return { deadLetters: { items: [{ queue: server.name }] } }
    },
  )
  await flushPromises()
  const name = () => query.data.value?.deadLetters.items[0]?.queue
  return { query, name, about, server, page }
}

async function pass(ms: number) {
  await vi.advanceTimersByTimeAsync(ms)
  await flushPromises()
}

describe('a polled query', () => {
  it('repeats until its page unmounts', async () => {
    const { name, server, page } = await polling()
    expect(name()).toBe('first')
    server.name = 'second'
    await pass(EVERY_MS)
    expect(name()).toBe('second')
    await pass(2 * EVERY_MS)
    expect(server.asked).toBe(4)
    page.unmount()
    await pass(10 * EVERY_MS)
    expect(server.asked).toBe(4)
  })

  it('gets a response even if the server is slower than the interval', async () => {
    const { name, server } = await polling()
    Object.assign(server, { name: 'second', takesMs: 1.5 * EVERY_MS })
    await pass(3 * EVERY_MS)
    expect([name(), server.asked]).toEqual(['second', 3])
  })

  it('pauses in a hidden tab, and runs at once when the tab becomes visible', async () => {
    const { server } = await polling()
    show('hidden')
    await pass(10 * EVERY_MS)
    expect(server.asked).toBe(1)
    show('visible')
    await pass(0)
    expect(server.asked).toBe(2)
    await pass(EVERY_MS)
    expect(server.asked).toBe(3)
  })

  it('keeps the last result after a failure, and reports the error', async () => {
    const { query, name, server } = await polling()
    server.name = null
    await pass(EVERY_MS)
    expect(name()).toBe('first')
    expect([query.error.value, query.latestError.value?.message]).toEqual([undefined, expect.stringContaining('lost')])
    server.name = 'back'
    await pass(EVERY_MS)
    expect([name(), query.latestError.value]).toEqual(['back', undefined])
  })

  it('ignores the result for earlier variables, and reports a failure for the new ones', async () => {
    const { query, about, server } = await polling()
    expect(query.isCurrent.value).toBe(true)
    server.name = null
    about.value = 'something else'
    await nextTick()
    expect([query.isCurrent.value, query.fetching.value]).toEqual([false, true])
    await flushPromises()
    expect([query.isCurrent.value, query.error.value?.message]).toEqual([false, expect.stringContaining('lost')])
    server.name = 'back'
    await pass(EVERY_MS)
    expect([query.isCurrent.value, query.error.value]).toEqual([true, undefined])
  })

  it('reports `fetching` only for the first load', async () => {
    const { query, server } = await polling()
    const seen: boolean[] = []
    watch(query.fetching, (isFetching) => seen.push(isFetching), { flush: 'sync' })
    await pass(3 * EVERY_MS)
    expect([server.asked, seen]).toEqual([4, []])
  })
})

it('never sends a paused query', async () => {
  const respond = vi.fn()
  const variables = { about: 'tea' }
  const { used } = onTestPage(() => usePolledQuery({ query: Document, variables, pause: true }, EVERY_MS), respond)
  void used.refresh()
  await pass(2 * EVERY_MS)
  expect(respond).not.toHaveBeenCalled()
})
