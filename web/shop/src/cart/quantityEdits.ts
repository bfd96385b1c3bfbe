import { computed, shallowReactive } from 'vue'

/** Sends a quantity, and returns whether the server accepted it. */
export type SendQuantity = (lineId: string, quantity: number) => Promise<boolean>

/**
 * Optimistic quantity edits. A line shows the new quantity at once. Clicks during a request are combined into one more
 * request, and a rejected quantity reverts to the server's.
 */
export function createQuantityEdits(send: SendQuantity) {
  const wanted = shallowReactive(new Map<string, number>())
  let turn = Promise.resolve()

  function choose(lineId: string, quantity: number): Promise<void> {
    wanted.set(lineId, quantity)
    turn = turn.then(() => settle(lineId))
    return turn
  }

  async function settle(lineId: string) {
    const quantity = wanted.get(lineId)
    if (quantity === undefined) return
    const isTaken = await send(lineId, quantity)
    if (!isTaken || wanted.get(lineId) === quantity) wanted.delete(lineId)
  }

  return {
    choose,
    /** The pending quantity of a line, or else the server's. */
    shown: (lineId: string, known: number) => wanted.get(lineId) ?? known,
    /** Totals come from the server, and are outdated while this is true. */
    isSettling: computed(() => wanted.size > 0),
  }
}
