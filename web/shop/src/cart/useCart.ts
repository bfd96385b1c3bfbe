import { useClientHandle, useQuery } from '@urql/vue'
import type { CombinedError } from '@urql/core'
import { computed, nextTick, ref, watch } from 'vue'
import { useSession } from '@/account/useSession'
import { isOrderUnconfirmed } from '@/checkout/ordering/useAttempt'
import { basisOf, codeChanges } from '@/checkout/prices/useQuote'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import type { UserError } from '@/graphql/errors'
import type { ResultOf } from '@/graphql/tada'
import { track } from '@/tracking/track'
import type { MetadataItem } from '@/ui/metadata'
import { AddToCartMutation, CurrentCartQuery, MergeCartMutation } from './documents'
import type { CartFields } from './documents'
import { useCartDrawer } from './useCartDrawer'
import { useCartId } from './useCartId'

export type Cart = ResultOf<typeof CartFields>
export type CartLine = Cart['items'][number]

/** A product and quantity to add. */
export interface Wanted {
  productId: string
  quantity: number
  metadata?: MetadataItem[]
}

/** The cart to add to: the one with this id, or a new one if there is no id. Null if the lookup failed. */
interface Target {
  id?: string
  fault?: CombinedError
}

/** Whether an error means that the cart is no longer active. */
export const isOver = ({ code }: UserError) => code === 'CART_NOT_ACTIVE' || code === 'CART_ALREADY_ORDERED'

/** Whether an error means that the cart is no longer active or does not exist. */
const isLost = (refusal: UserError) => isOver(refusal) || refusal.code === 'CART_NOT_FOUND'

/** Whether this tab's cart was already ordered, for example in another tab, and a new one was created. */
const wasReplaced = ref(false)

/**
 * The storage key for the id of a cart that a newer one hides, until they are merged. Session storage survives a
 * reload, and is cleared when the account changes.
 */
const HIDDEN_KEY = 'prost.cart.hidden'

/** A cart that does not fit into the account's, and why. The shop keeps it, and every refresh tries again. */
const unmerged = ref<{ cartId: string; reason: UserError } | null>(null)

/** The last loaded cart and its owner: an account's id, or for a guest the cart's id. */
interface Seen {
  owner: string | null
  cart: Cart | null
}

/** The owner's cart in a response, which may still be the previous visitor's response. */
function cartOf(owner: string | null, result: ResultOf<typeof CurrentCartQuery> | undefined): Cart | null {
  const { me, cart } = result ?? {}
  if (me && me.id === owner) return me.cart
  return cart && cart.id === owner ? cart : null
}

/** The visitor's cart: a guest's, known by its id in this browser, or the account's latest active one. */
function useCurrentCart() {
  const { user, restored } = useSession()
  const guestId = useCartId()
  const { client } = useClientHandle()
  const isKnown = ref(false)
  void restored.then(() => (isKnown.value = true))

  const isGuest = computed(() => user.value === null)
  /** No query is needed while the session is unknown, or for a guest without a cart. */
  const isNowhere = computed(() => !isKnown.value || (isGuest.value && guestId.value === null))
  const { data, error, fetching, executeQuery } = useQuery({
    query: CurrentCartQuery,
    variables: computed(() => ({ id: guestId.value ?? '', isGuest: isGuest.value })),
    pause: isNowhere,
  })
  const seen = computed<Seen>((last) => {
    const owner = user.value?.id ?? guestId.value
    const cart = cartOf(owner, data.value)
    // Keeps the last cart if loading fails, but never shows it to another visitor.
    return !cart && error.value && last?.owner === owner ? last : { owner, cart }
  })
  const cart = computed(() => seen.value.cart)
  const { run: merge, payload: merged } = useAction(MergeCartMutation)

  /**
   * Reloads the cart, because prices and stock change and failed orders reopen carts. Returns the last loaded cart if
   * the request fails.
   */
  async function refresh(): Promise<Cart | null> {
    await restored
    const before = cart.value
    if (!isNowhere.value) await executeQuery({ requestPolicy: 'network-only' })
    // A reopened cart hides the one that was created meanwhile.
    const isAnother = before !== null && cart.value !== null && before.id !== cart.value.id
    if (isAnother && before.itemCount > 0 && !isGuest.value) sessionStorage.setItem(HIDDEN_KEY, before.id)
    await joinHidden()
    return cart.value
  }

  /**
   * Merges the hidden cart into the current one, unless it is ordered by now. The next refresh retries a failure. Waits
   * while a checkout has no response, because merging could delete that checkout's cart.
   */
  async function joinHidden() {
    const hidden = sessionStorage.getItem(HIDDEN_KEY)
    // The guest's cart is still known after a login that could not merge it.
    const cartId = hidden ?? (isGuest.value ? null : guestId.value)
    if (cartId !== unmerged.value?.cartId) unmerged.value = null
    if (!cartId || isOrderUnconfirmed()) return
    await merge({ cartId })
    if (!merged.value) return
    const reason = merged.value.userErrors.find((refusal) => !isLost(refusal) && refusal.code !== 'VALIDATION_FAILED')
    unmerged.value = reason ? { cartId, reason } : null
    if (reason) return
    if (hidden) sessionStorage.removeItem(HIDDEN_KEY)
    else guestId.value = null
    // An account that had no cart now has this one.
    if (!cart.value) await executeQuery({ requestPolicy: 'network-only' })
  }

  /** Finds the cart to add to. After a rejection, looks for another, which a second tab may have created. */
  async function findTarget(refused?: string): Promise<Target> {
    const unlessRefused = (id: string | null | undefined) => (id && id !== refused ? id : undefined)
    await restored
    // A guest cart needs no lookup: its id is enough.
    if (isGuest.value) return { id: unlessRefused(guestId.value) }
    // An account's cart is queried one tick after the session is known, and again when it changes.
    await nextTick()
    while (fetching.value) await new Promise((resolve) => watch(fetching, resolve, { once: true, flush: 'sync' }))
    if (refused || !cart.value?.itemCount) {
      // The cart may be waiting on a payment page, or a failed order may have reopened it.
      const unpaid = await import('@/checkout/payment/returnToCart').catch(() => null)
      const left = await unpaid?.returnToCart(client)
      if (left?.fault) return left
      if (left?.isReopened) refused = undefined
      await refresh()
    }
    const id = unlessRefused(cart.value?.id)
    // A new cart would hide the one that failed to load.
    return id ? { id } : { fault: error.value }
  }

  return { cart, error, fetching: computed(() => !isKnown.value || fetching.value), refresh, joinHidden, findTarget, isGuest, guestId }
}

/** The visitor's cart, and functions to add to it. */
export function useCart() {
  const { cart, error, fetching, refresh, joinHidden, findTarget, isGuest, guestId } = useCurrentCart()
  const pendingAttempt = ref<Attempt | null>(null)
  const add = useAction(AddToCartMutation, pendingAttempt)
  const addingProduct = ref<string | null>(null)
  const { isOpen, freshBasis } = useCartDrawer()

  /** The cart of an addition whose response was lost. Retrying on the same cart cannot duplicate the line. */
  function targetBefore({ productId, quantity }: Wanted): Target | null {
    const sent = pendingAttempt.value && (JSON.parse(pendingAttempt.value.input) as Wanted & { cartId?: string })
    return sent?.productId === productId && sent.quantity === quantity ? { id: sent.cartId } : null
  }

  /** Adds one line, and returns the cart's id, or null on failure. */
  async function put(line: Wanted, { id, fault }: Target): Promise<string | null> {
    if (fault) {
      add.userErrors.value = []
      add.fault.value = fault
      return null
    }
    const changes = codeChanges.value
    const payload = await add.run(id ? { cartId: id, ...line } : line)
    const { cart: added, priced } = payload ?? {}
    // An account may have another cart by now.
    freshBasis.value = added && priced && isGuest.value ? basisOf(added, changes) : null
    if (!added) return null
    if (!priced) add.fault.value = undefined
    track((events) => events.added(added.id, line))
    return added.id
  }

  /**
   * Adds products in order, and opens the drawer. Returns those that were not added: the first that failed (see
   * `addErrors` and `addFault`) and all after it. Retrying with them duplicates nothing.
   */
  async function addAll(lines: readonly Wanted[]): Promise<readonly Wanted[]> {
    wasReplaced.value = false
    const [first] = lines
    addingProduct.value = first?.productId ?? null
    const before = (first && targetBefore(first)) ?? (await findTarget())
    let into = before
    let added = 0
    for (const line of lines) {
      addingProduct.value = line.productId
      let cartId = await put(line, into)
      if (!cartId && add.userErrors.value.some(isLost)) {
        const shown = cart.value
        const next = await findTarget(into.id)
        // No notice is needed if the old cart was never shown, or is open again.
        if (shown && !next.fault && next.id !== into.id) wasReplaced.value = true
        cartId = await put(line, next)
      }
      if (!cartId) break
      into = { id: cartId }
      added++
      if (isGuest.value) guestId.value = cartId
    }
    addingProduct.value = null
    if (added > 0) {
      if (!isGuest.value && into.id !== before.id) void refresh()
      isOpen.value = true
    }
    return lines.slice(added)
  }

  return {
    cart,
    /** The number of units in the cart. */
    count: computed(() => cart.value?.itemCount ?? 0),
    error,
    fetching,
    refresh,
    wasReplaced,
    unmerged,
    joinHidden,
    addAll,
    /** The product that is being added at this moment. */
    addingProduct,
    addErrors: add.userErrors,
    addFault: add.fault,
  }
}
