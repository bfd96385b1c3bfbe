import { useIntervalFn, useSessionStorage } from '@vueuse/core'
import { computed, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { useCart } from '@/cart/useCart'
import type { Cart } from '@/cart/useCart'
import { useCartId } from '@/cart/useCartId'
import type { UserError } from '@/graphql/errors'
import type { VariablesOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import { track } from '@/tracking/track'
import { CheckoutMutation } from '../documents'
import { limitOf } from './limits'
import { intendToPay } from '../payment/paymentIntent'
import { opensPage } from '../payment/paymentMethods'
import { useAttempt } from './useAttempt'
import { useGuest } from './useGuest'
import { contentOf } from '../prices/useQuote'

type Input = Omit<VariablesOf<typeof CheckoutMutation>['input'], 'idempotencyKey'>

/** The page stays locked until each of these has finished. */
interface Hooks {
  /** Whether the page still shows what would be ordered. If not, nothing is sent. */
  isCurrent: () => Promise<boolean>
  sending: (input: Input) => void
  placed: (input: Input) => Promise<unknown>
  refused: (errors: readonly UserError[]) => Promise<unknown>
}

/** The interval for resending a checkout whose response was lost. */
const ASK_AGAIN_MS = 5_000

/** How long after confirmation a checkout may still be resent. A tab can be restored days later. */
const CONFIRMED_FOR_MS = 10 * 60_000

/**
 * Places an order, exactly once.
 *
 * A checkout without a response is kept in session storage, and resent with the same idempotency key. It is dropped once
 * it is too old, or if it never arrived and the cart has changed, because the shopper has not confirmed that. If its
 * cart is gone, the order list shows whether it succeeded.
 */
export function useOrdering(hooks: Hooks) {
  const router = useRouter()
  const { cart, refresh } = useCart()
  const anonymousCartId = useCartId()
  const identify = useGuest()
  const attempt = useAttempt()
  const confirmed = useSessionStorage<string | null>('prost.checkout.confirmed', null)
  const { run, userErrors, fault } = useAction(CheckoutMutation, attempt)
  const pending = ref(false)
  /** A checkout was sent and its outcome is unknown. This stays true while it is resent. */
  const isUnconfirmed = ref(attempt.value !== null)
  const isUnderWay = computed(() => pending.value || isUnconfirmed.value)
  /** The confirmed cart, which keeps the page unchanged until the order page has loaded. */
  const held = shallowRef<Cart | null>(null)

  async function send(input: Input) {
    const order = (await run(input))?.order
    // A limit that refuses a resend says nothing about the first request.
    if (limitOf(fault.value) && !isUnconfirmed.value) attempt.value = null
    isUnconfirmed.value = attempt.value !== null
    if (isUnconfirmed.value) return
    // Without an order, a new guest's cart is still anonymous. The refresh hands it over.
    if (!order) return void (await Promise.all([refresh(), hooks.refused(userErrors.value)]))
    if (anonymousCartId.value === input.cartId) anonymousCartId.value = null
    else void refresh()
    track((events) => events.placed(order.id))
    await hooks.placed(input)
    if (opensPage(input.paymentMethod)) intendToPay(order.id)
    await router.replace({ name: 'order', params: { id: order.id } })
  }

  async function sendFirst(input: Input, email: string) {
    held.value = cart.value
    if (!(await hooks.isCurrent())) return
    const failure = await identify(email)
    userErrors.value = failure?.errors ?? []
    fault.value = failure?.fault
    if (failure) return
    confirmed.value = held.value && contentOf(held.value)
    hooks.sending(input)
    await send(input)
  }

  async function sendAgain({ input: sent, at }: Attempt) {
    const input = JSON.parse(sent) as Input
    const present = await refresh()
    // A new guest's cart stays anonymous until it is ordered, so items added meanwhile went into another one.
    const isReplaced = anonymousCartId.value === input.cartId && Boolean(present?.itemCount)
    const isAnother = present?.id === input.cartId ? contentOf(present) !== confirmed.value : isReplaced
    // Also false for an attempt stored without a time, whose age is unknown.
    const isRecent = Date.now() - at < CONFIRMED_FOR_MS
    held.value ??= present
    if (!isAnother && isRecent) return send(input)
    attempt.value = null
    isUnconfirmed.value = false
    if ((await refresh())?.id !== input.cartId) await router.replace({ name: 'orders' })
  }

  async function alone(work: () => Promise<void>) {
    if (pending.value) return
    pending.value = true
    await work().finally(() => (pending.value = false))
  }

  /** Resends a checkout whose response was lost. */
  function resume() {
    const lost = attempt.value
    if (isUnconfirmed.value && lost) void alone(() => sendAgain(lost))
  }
  useIntervalFn(resume, ASK_AGAIN_MS, { immediateCallback: true })

  const place = (input: Input, email: string) => alone(() => sendFirst(input, email))
  const shownCart = computed(() => (isUnderWay.value && held.value) || cart.value)
  return { cart: shownCart, refreshCart: refresh, place, resume, isUnconfirmed, isUnderWay, userErrors, fault }
}
