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

/** How often the shop is asked what became of an order whose answer was lost. */
const ASK_AGAIN_MS = 5_000

/** How long after it was confirmed an order may still be sent. A tab can be restored days later. */
const CONFIRMED_FOR_MS = 10 * 60_000

/**
 * The checkout: what was entered, and the one act that makes an order of it.
 *
 * What was entered is personal, so it is kept for this tab alone (session storage): neither a reload nor a declined
 * payment loses it, the next order begins with the review, and it is gone with the logout or the tab. An order that was
 * sent and not answered is kept there, too: it is sent again and again, with the same key, until there is a connection.
 * The shop then answers what became of it; it never makes a second one. It is forgotten when that takes long, or when it
 * never arrived and the cart is another by now: nobody has confirmed that today, or that cart. Where its cart is gone, the
 * list of orders then tells whether it arrived.
 */
export function useCheckout() {
  const router = useRouter()
  const { cart, refresh } = useCart()
  const attempt = useAttempt()
  const confirmed = useSessionStorage<string | null>('prost.checkout.confirmed', null)
  const { run, pending, userErrors, fault } = useAction(CheckoutMutation, attempt)
  /** An order was sent, and nobody knows whether it arrived. That stays so while it is asked. */
  const isUnanswered = ref(attempt.value !== null)

  /** What has just been ordered. The page stays as it is until that of the order is there. */
  const ordered = shallowRef<{ cart: Cart | null } | null>(null)
  const shownCart = computed(() => (ordered.value ? ordered.value.cart : cart.value))
  const isPending = computed(() => pending.value || ordered.value !== null)
  const isUnderWay = computed(() => isPending.value || isUnanswered.value)
  const steps = useSteps(shownCart, isUnderWay)
  const { entered, goTo, charges, codes, shipping, isGone, refreshTerms } = steps
  const blocking = computed(() => blockingCodes(codes.value, userErrors.value))

  // Why something was refused says nothing about what is entered after it.
  watch([entered, codeChanges], () => (userErrors.value = []), { deep: true })

  watch(isGone, (gone) => void (gone && refresh()))

  async function send(input: Input) {
    const sent = cart.value
    const payload = await run(input)
    isUnanswered.value = attempt.value !== null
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
    // Nobody confirms a total that is not shown.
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
    // False for an attempt that was stored without a time, too: it may be of any age.
    const isRecent = Date.now() - at < CONFIRMED_FOR_MS
    if (!isAnother && isRecent) return send(input)
    attempt.value = null
    // Until the list is there the page stays as it is: it would say that there is nothing in the cart.
    try {
      if (present?.id !== input.cartId) await router.replace({ name: 'orders' })
    } finally {
      isUnanswered.value = false
    }
  }

  let asking: Promise<void> | undefined
  /** Asks what became of an order whose answer was lost: once at a time, since the shop may be slow. */
  function resume() {
    if (!isUnanswered.value || !attempt.value) return
    asking ??= sendAgain(attempt.value).finally(() => (asking = undefined))
  }
  useIntervalFn(resume, ASK_AGAIN_MS, { immediateCallback: true })

  return { ...steps, cart: shownCart, blocking, placeOrder, resume, pending: isPending, isUnanswered, isUnderWay, userErrors, fault }
}

/** Where something was entered that is refused. */
function blamedStep(refusals: readonly UserError[]): Step | null {
  if (ofAddress(refusals).length > 0) return 'address'
  return refusals.some(({ code, field }) => code === METHOD_UNAVAILABLE || field?.[0] === 'paymentMethod') ? 'payment' : null
}

/** A refusal that says: what the page shows is not so any more. */
const isOfChange = (error: UserError) => ['CART_CHANGED', NOT_SERVED, METHOD_UNAVAILABLE].includes(error.code) || isDiscountError(error)

/** Where the last order went; null if there is none. */
export function useLastAddress() {
  const { data } = useQuery({ query: LastAddressQuery, requestPolicy: 'cache-and-network' })
  return computed(() => {
    const address = data.value?.me?.orders.edges[0]?.node.shippingAddress
    return address ? toForm(address) : null
  })
}
