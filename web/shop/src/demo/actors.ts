import { stringifyDocument } from '@urql/core'
import type { TypedDocumentNode } from '@urql/core'
import { isMoving } from '@/orders/progress'
import type { OrderProgress, TimelineEntry } from '@/orders/progress'
import {
  AdjustStockMutation,
  AdminLoginMutation,
  CandidatesQuery,
  FillCartMutation,
  FollowQuery,
  NewBuyerMutation,
  PlaceOrderMutation,
  PoisonedQuery,
  SendPoisonMutation,
  StockQuery,
} from './documents'

/** The poll interval for an order or the dead letters. */
const LOOK_MS = 150

/** An experiment's timeout. A lost payment response is resolved well within it. */
const TIMEOUT_MS = 75_000

type Fault = { extensions?: { code?: string } }

const ADDRESS = { fullName: 'Trial Buyer', line1: 'Teststraße 1', postalCode: '10115', city: 'Berlin', countryCode: 'DE' }

/** Why an experiment stopped: a key below `demo.failure`. */
export class ExperimentFailure extends Error {
  constructor(
    readonly key: 'unreachable' | 'tooMany' | 'refused' | 'nothing' | 'tooSlow',
    readonly code = '',
  ) {
    super(`${key} ${code}`)
  }
}

/** Sends a request as another user. It omits cookies, so that an experiment never replaces the visitor's session. */
export async function ask<Data, Variables>(document: TypedDocumentNode<Data, Variables>, variables: Variables, token?: string) {
  const request = fetch('/graphql', {
    method: 'POST',
    credentials: 'omit',
    headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
    body: JSON.stringify({ query: stringifyDocument(document), variables }),
  })
  const body = request.then((response) => response.json() as Promise<{ data?: Data; errors?: Fault[] }>)
  const { data, errors } = await body.catch(() => Promise.reject(new ExperimentFailure('unreachable')))
  if (data && !errors) return data
  const code = errors?.[0]?.extensions?.code
  throw code === 'RATE_LIMITED' ? new ExperimentFailure('tooMany') : new ExperimentFailure('refused', code)
}

/** Returns a mutation's result. A rejection ends the experiment. */
export function given<T>(value: T | null | undefined, userErrors: readonly { code: string }[]): T {
  if (value !== null && value !== undefined) return value
  const [refusal] = userErrors
  throw refusal ? new ExperimentFailure('refused', refusal.code) : new ExperimentFailure('nothing')
}

/** Creates a throwaway account, and returns its token. */
export async function newBuyer(): Promise<string> {
  const name = `trial-${Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('')}`
  const input = { username: name, email: `${name}@prost.example`, password: `${name}-password` }
  const { registerUser } = await ask(NewBuyerMutation, { input })
  return given(registerUser.token, registerUser.userErrors)
}

export async function tokenOf(login: { email: string; password: string }): Promise<string> {
  const { loginUser } = await ask(AdminLoginMutation, { input: { email: login.email, password: login.password } })
  return given(loginUser.token, loginUser.userErrors)
}

export interface Subject {
  id: string
  name: string
  stockQuantity: number
}

/** A product with enough stock for an experiment. */
export async function anyProduct(): Promise<Subject> {
  const ENOUGH = 3
  const { products } = await ask(CandidatesQuery, {})
  const candidates = products.edges
    .map(({ node }) => node)
    .filter(({ stockQuantity, stockPolicy }) => stockPolicy === 'TRACKED' && stockQuantity >= ENOUGH)
  return given(candidates[Math.floor(Math.random() * candidates.length)], [])
}

export async function stockOf(productId: string): Promise<number> {
  const { product } = await ask(StockQuery, { id: productId })
  return given(product, []).stockQuantity
}

export async function changeStock(productId: string, change: { setTo: number } | { change: number }, reason: string, admin: string) {
  const { adjustStock } = await ask(AdjustStockMutation, { input: { productId, reason, ...change } }, admin)
  return given(adjustStock.product, adjustStock.userErrors).stockQuantity
}

/** Creates a cart with one product. */
export async function fillCart(productId: string, buyer: string, quantity = 1): Promise<string> {
  const { addToCart } = await ask(FillCartMutation, { input: { productId, quantity } }, buyer)
  return given(addToCart.cart, addToCart.userErrors).id
}

export async function placeOrder(cartId: string, paymentMethod: string, buyer: string, shippingAddress = ADDRESS): Promise<string> {
  const input = { cartId, paymentMethod, shippingAddress }
  const { checkout } = await ask(PlaceOrderMutation, { input }, buyer)
  return given(checkout.order, checkout.userErrors).id
}

/** Polls an order until it settles, and reports each event once. */
export async function follow(id: string, buyer: string, log: (entry: TimelineEntry) => void): Promise<OrderProgress> {
  let logged = 0
  return lookUntil(async () => {
    const order = given((await ask(FollowQuery, { id }, buyer)).order, [])
    order.timeline.slice(logged).forEach(log)
    logged = order.timeline.length
    return isMoving(order.status) ? null : order
  })
}

export async function sendPoison(admin: string) {
  const { sendPoisonMessage } = await ask(SendPoisonMutation, {}, admin)
  const eventId = given(sendPoisonMessage.eventId, sendPoisonMessage.userErrors)
  return { eventId, queues: sendPoisonMessage.queues }
}

/** Waits until each queue that received the message has a dead letter for it. */
export function deadLettersOf(eventId: string, count: number, admin: string) {
  return lookUntil(async () => {
    const { deadLetters } = await ask(PoisonedQuery, { about: eventId }, admin)
    return deadLetters.items.length >= count ? deadLetters.items : null
  })
}

async function lookUntil<T>(look: () => Promise<T | null>): Promise<T> {
  const end = Date.now() + TIMEOUT_MS
  for (;;) {
    const found = await look()
    if (found !== null) return found
    if (Date.now() > end) throw new ExperimentFailure('tooSlow')
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS))
  }
}
