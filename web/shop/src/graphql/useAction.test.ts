import { ref } from 'vue'
import { describe, expect, it } from 'vitest'
import { RemoveFromCartMutation } from '@/cart/documents'
import { ErrorResponse, onTestPage } from './onTestPage'
import { useAction } from './useAction'
import type { Attempt } from './useAction'

type Outcome = 'lost' | 'inFlight' | 'inPart' | 'done'

const IN_FLIGHT = { message: 'the first run is under way', extensions: { code: 'REQUEST_IN_FLIGHT' } }

const IN_PART = { message: 'the name of a product cannot be read', extensions: { code: 'UNAVAILABLE' } }

/** An action, and a server that returns these responses in order. `keys` are the idempotency keys it received. */
function action(outcomes: Outcome[], attempt = ref<Attempt | null>(null)) {
  const keys: string[] = []
  const { used } = onTestPage(
    () => useAction(RemoveFromCartMutation, attempt),
    ({ variables }) => {
      keys.push(variables.input.idempotencyKey)
      const outcome = outcomes.shift()
      if (outcome === 'lost') throw new TypeError('the connection was lost')
      if (outcome === 'inFlight') return new ErrorResponse(null, IN_FLIGHT)
      const done = { removeFromCart: { cart: null, userErrors: [] } }
      return outcome === 'inPart' ? new ErrorResponse(done, IN_PART) : done
    },
  )
  return { run: used.run, keys }
}

describe('an action', () => {
  it('reuses its idempotency key after a lost response', async () => {
    const { run, keys } = action(['lost', 'lost', 'done', 'done'])
    for (let round = 0; round < 4; round++) await run({ itemId: 'line' })
    expect(keys[1]).toBe(keys[0])
    expect(keys[2]).toBe(keys[0])
    expect(keys[3]).not.toBe(keys[0])
  })

  it('keeps its key while the first request is still in flight', async () => {
    const { run, keys } = action(['lost', 'inFlight', 'done', 'done'])
    for (let round = 0; round < 4; round++) await run({ itemId: 'line' })
    expect(keys.slice(0, 3)).toEqual(Array(3).fill(keys[0]))
    expect(keys[3]).not.toBe(keys[0])
  })

  it('succeeds even if part of the response failed', async () => {
    const { run, keys } = action(['inPart', 'done'])
    for (let round = 0; round < 2; round++) await run({ itemId: 'line' })
    expect(keys[1]).not.toBe(keys[0])
  })

  it('gets a new key for different input', async () => {
    const { run, keys } = action(['lost', 'done'])
    await run({ itemId: 'one' })
    await run({ itemId: 'other' })
    expect(keys[1]).not.toBe(keys[0])
  })

  it('reuses a stored attempt after a reload, and clears it on a response', async () => {
    const kept = ref<Attempt | null>(null)
    const before = action(['lost'], kept)
    await before.run({ itemId: 'line' })
    const after = action(['done'], kept)
    await after.run({ itemId: 'line' })
    expect(after.keys).toEqual(before.keys)
    expect(kept.value).toBeNull()
  })
})
