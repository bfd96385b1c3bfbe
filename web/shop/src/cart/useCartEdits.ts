import { computed, shallowRef } from 'vue'
import { useAction } from '@/graphql/useAction'
import type { UserError } from '@/graphql/errors'
import { plainEntries } from '@/ui/metadata'
import { AddToCartMutation, RemoveFromCartMutation, UpdateCartItemMutation } from './documents'
import { createQuantityEdits } from './quantityEdits'
import { isOver, useCart } from './useCart'
import type { CartLine } from './useCart'

/** Edits to cart lines, with their results in `errors`, `fault` and `removed`. */
export function useCartEdits() {
  const { cart, refresh, wasReplaced } = useCart()
  const update = useAction(UpdateCartItemMutation)
  const removal = useAction(RemoveFromCartMutation)
  const addition = useAction(AddToCartMutation)
  const failed = shallowRef<Pick<typeof update, 'userErrors' | 'fault'>>()
  const removed = shallowRef<CartLine | null>(null)

  /** Records why an edit failed. A cart that was ordered elsewhere is replaced, without an error. */
  function judge<T>(payload: T | null, action: { userErrors: typeof update.userErrors; fault: typeof update.fault }) {
    failed.value = payload ? undefined : action
    if (action.userErrors.value.some(isOver)) {
      wasReplaced.value = true
      refresh()
    }
    return payload !== null
  }

  /** Lines whose next quantity update also accepts the current price. */
  const repriced = new Set<string>()
  const quantities = createQuantityEdits(async (itemId, quantity) =>
    judge(await update.run({ itemId, quantity, takePresentPrice: repriced.delete(itemId) }), update),
  )

  async function remove(line: CartLine) {
    const isGone = judge(await removal.run({ itemId: line.id }), removal)
    if (isGone) removed.value = line.product ? line : null
  }

  /** Restores the last removed line. */
  async function undo() {
    const line = removed.value
    if (!line?.product || !cart.value) return
    const wanted = { productId: line.product.id, quantity: line.quantity, metadata: plainEntries(line.metadata) }
    const isBack = judge(await addition.run({ cartId: cart.value.id, ...wanted }), addition)
    if (isBack) removed.value = null
  }

  /** Accepts the product's current price. */
  function takePrice(line: CartLine) {
    repriced.add(line.id)
    return quantities.choose(line.id, line.quantity)
  }

  return {
    setQuantity: quantities.choose,
    shownQuantity: (line: CartLine) => quantities.shown(line.id, line.quantity),
    remove,
    undo,
    removed,
    takePrice,
    isSettling: computed(() => quantities.isSettling.value || removal.pending.value || addition.pending.value),
    errors: computed<readonly UserError[]>(() => failed.value?.userErrors.value.filter((error) => !isOver(error)) ?? []),
    fault: computed(() => failed.value?.fault.value),
  }
}
