import { useQuery } from '@urql/vue'
import { useIntervalFn, useSessionStorage } from '@vueuse/core'
import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useCart } from '@/cart/useCart'
import type { Cart } from '@/cart/useCart'
import type { UserError } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import type { VariablesOf } from '@/graphql/tada'
import { NOT_SERVED, ofAddress, toForm, toInput } from './address'
import { CheckoutMutation, LastAddressQuery } from './documents'
import { intendToPay } from './paymentIntent'
import type { Step } from './steps'
import { useAttempt } from './useAttempt'
import { blockingCodes, isDiscountError } from './useDiscountCodes'
import { codeChanges, contentOf } from './useQuote'
import { useSteps } from './useSteps'

type Input = Omit<VariablesOf<typeof CheckoutMutation>['input'], 'idempotencyKey'>

const METHOD_UNAVAILABLE = 'SHIPPING_METHOD_UNAVAILABLE'

/** The interval for resending a checkout whose response was lost. */
const ASK_AGAIN_MS = 5_000

/** How long after confirmation a checkout may still be resent. A tab can be restored days later. */
const CONFIRMED_FOR_MS = 10 * 60_000

/**
 * The checkout's entered data, and the mutation that places the order.
 *
 * The data is personal, so it is kept in session storage: it survives a reload or a declined payment, lets the next
 * order start at the review, and is cleared on logout or with the tab. A checkout without a response is stored there
 * too, and resent with the same idempotency key, so it never creates a second order. It is dropped once it is too old,
 * or if it never arrived and the cart has changed, because the shopper has not confirmed that. If its cart is gone, the
 * order list shows whether it succeeded.
 */
export function useCheckout() {
  const router = useRouter()
  const { cart, refresh } = useCart()
  const attempt = useAttempt()
  const confirmed = useSessionStorage<string | null>('prost.checkout.confirmed', null)
  const { run, pending, userErrors, fault } = useAction(CheckoutMutation, attempt)
  /** A checkout was sent and its outcome is unknown. This stays true while it is resent. */
  const isUnconfirmed = ref(attempt.value !== null)

  /** What was just ordered, which keeps this page unchanged until the order page has loaded. */
  const ordered = shallowRef<{ cart: Cart | null } | null>(null)
  const shownCart = computed(() => (ordered.value ? ordered.value.cart : cart.value))
  const isPending = computed(() => pending.value || ordered.value !== null)
  const isUnderWay = computed(() => isPending.value || isUnconfirmed.value)
  const steps = useSteps(shownCart, isUnderWay)
  const { entered, goTo, charges, codes, shipping, isGone, refreshTerms } = steps
  const blocking = computed(() => blockingCodes(codes.value, userErrors.value))

  // Editing clears earlier errors.
  watch([entered, codeChanges], () => (userErrors.value = []), { deep: true })

  watch(isGone, (gone) => void (gone && refresh()))

  async function send(input: Input) {
    const sent = cart.value
    const payload = await run(input)
    isUnconfirmed.value = attempt.value !== null
    if (payload?.order) {
      ordered.value = { cart: sent }
      void refresh()
      if (input.paymentMethod === 'hosted') intendToPay(payload.order.id)
      await router.replace({ name: 'order', params: { id: payload.order.id } }).finally(() => (ordered.value = null))
      return
    }
    const blamed = blamedStep(userErrors.value)
    if (blamed) await goTo(blamed)
    if (userErrors.value.some(isOfChange)) await Promise.all([refresh(), refreshTerms()])
  }

  /** `termsVersion` is the version of the terms that the page shows, if the shop has any. */
  async function placeOrder(termsVersion?: string) {
    const { address, billing, paymentMethod } = entered.value
    if (!cart.value || !address || !paymentMethod) return
    // The shopper must see the total before confirming it.
    if (!charges.value) return void refreshTerms()
    confirmed.value = contentOf(cart.value)
    const { amount, currencyCode } = charges.value.total
    const expectedTotal = { amount, currencyCode }
    const addresses = { shippingAddress: toInput(address), ...(billing && { billingAddress: toInput(billing) }) }
    const language = document.documentElement.lang
    const shippingMethodId = shipping.methodId.value ?? undefined
    await send({ cartId: cart.value.id, paymentMethod, ...addresses, shippingMethodId, expectedTotal, language, termsVersion })
  }

  async function sendAgain({ input: sent, at }: Attempt) {
    const input = JSON.parse(sent) as Input
    const present = await refresh()
    const isAnother = present?.id === input.cartId && contentOf(present) !== confirmed.value
    // Also false for an attempt stored without a time, whose age is unknown.
    const isRecent = Date.now() - at < CONFIRMED_FOR_MS
    if (!isAnother && isRecent) return send(input)
    attempt.value = null
    // Keeps the page until the order list has loaded. Otherwise it would show an empty cart.
    try {
      if (present?.id !== input.cartId) await router.replace({ name: 'orders' })
    } finally {
      isUnconfirmed.value = false
    }
  }

  let asking: Promise<void> | undefined
  /** Resends a checkout whose response was lost, one request at a time. */
  function resume() {
    if (!isUnconfirmed.value || !attempt.value) return
    asking ??= sendAgain(attempt.value).finally(() => (asking = undefined))
  }
  useIntervalFn(resume, ASK_AGAIN_MS, { immediateCallback: true })

  return { ...steps, cart: shownCart, blocking, placeOrder, resume, pending: isPending, isUnconfirmed, isUnderWay, userErrors, fault }
}

/** The step that contains the rejected input. */
function blamedStep(refusals: readonly UserError[]): Step | null {
  if (ofAddress(refusals).length > 0) return 'address'
  return refusals.some(({ code, field }) => code === METHOD_UNAVAILABLE || field?.[0] === 'paymentMethod') ? 'payment' : null
}

/** Errors that mean that the page is outdated. */
const isOfChange = (error: UserError) => ['CART_CHANGED', NOT_SERVED, METHOD_UNAVAILABLE].includes(error.code) || isDiscountError(error)

/** The last order's address; null if there is none. */
export function useLastAddress() {
  const { data } = useQuery({ query: LastAddressQuery, requestPolicy: 'cache-and-network' })
  return computed(() => {
    const address = data.value?.me?.orders.edges[0]?.node.shippingAddress
    return address ? toForm(address) : null
  })
}
