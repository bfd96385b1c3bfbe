import { describe, expect, it, vi } from 'vitest'
import { createQuantityEdits } from './quantityEdits'
import type { SendQuantity } from './quantityEdits'

/** A server that responds when the test says so. */
function server() {
  const resolvers: ((isTaken: boolean) => void)[] = []
  const send = vi.fn<SendQuantity>(() => new Promise((resolve) => resolvers.push(resolve)))
  const respond = async (isTaken: boolean) => {
    await vi.waitFor(() => expect(resolvers.length).toBeGreaterThan(0))
    resolvers.shift()?.(isTaken)
  }
  return { send, respond }
}

describe('quantity edits', () => {
  it('show at once, and are confirmed by the response', async () => {
    const { send, respond } = server()
    const edits = createQuantityEdits(send)
    const done = edits.choose('line', 3)
    expect(edits.shown('line', 1)).toBe(3)
    expect(edits.isSettling.value).toBe(true)
    await respond(true)
    await done
    expect(edits.shown('line', 1)).toBe(1)
    expect(edits.isSettling.value).toBe(false)
  })

  it('are combined while a request is in flight', async () => {
    const { send, respond } = server()
    const edits = createQuantityEdits(send)
    void edits.choose('line', 2)
    await vi.waitFor(() => expect(send).toHaveBeenCalledTimes(1))
    void edits.choose('line', 3)
    void edits.choose('line', 4)
    const last = edits.choose('line', 5)
    await respond(true)
    await respond(true)
    await last
    expect(send.mock.calls).toEqual([
      ['line', 2],
      ['line', 5],
    ])
    expect(edits.isSettling.value).toBe(false)
  })

  it('are reverted if the server rejects them', async () => {
    const { send, respond } = server()
    const edits = createQuantityEdits(send)
    const done = edits.choose('line', 500)
    await respond(false)
    await done
    expect(edits.shown('line', 2)).toBe(2)
  })

  it('of different lines are sent in sequence', async () => {
    const { send, respond } = server()
    const edits = createQuantityEdits(send)
    void edits.choose('one', 2)
    const last = edits.choose('other', 7)
    await vi.waitFor(() => expect(send).toHaveBeenCalledTimes(1))
    expect(edits.shown('other', 1)).toBe(7)
    await respond(true)
    await respond(true)
    await last
    expect(send.mock.calls.map(([line]) => line)).toEqual(['one', 'other'])
  })
})
