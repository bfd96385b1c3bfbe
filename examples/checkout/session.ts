// The shopper and their cart. The browser stores an anonymous cart's id until a guest or a customer owns the cart.
import { graphql, headers, mutate, request } from './api.ts'

const Refresh = graphql(`
  mutation Refresh($cartId: ID) { refreshSession(input: { cartId: $cartId }) { token user { email isGuest } } }
`)
const Guest = graphql(`
  mutation Guest($input: ContinueAsGuestInput!) { result: continueAsGuest(input: $input) { userErrors { field message } } }
`)
const ChangeEmail = graphql(`
  mutation ChangeEmail($input: UpdateProfileInput!) { result: updateProfile(input: $input) { userErrors { field message } } }
`)
const CartFields = graphql(`
  fragment CartFields on Cart {
    id currencyCode
    subtotal { amount currencyCode }
    discountTotal { amount currencyCode }
    items { id name quantity lineTotal { amount currencyCode } product { imageUrl } }
  }
`)
const OwnCart = graphql(`query OwnCart { me { cart { ...CartFields } } }`, [CartFields])
const AnonymousCart = graphql(`query AnonymousCart($id: ID!) { cart(id: $id) { ...CartFields } }`, [CartFields])

export let shopper: { email: string; isGuest: boolean } | null = null

/** Exchanges the session cookie, if there is one, for an access token, and gives its user the anonymous cart. */
export async function resumeSession() {
  const { refreshSession } = await request(Refresh, { cartId: localStorage.getItem('cartId') })
  shopper = refreshSession.user
  if (!shopper) return
  headers.Authorization = `Bearer ${refreshSession.token}`
  localStorage.removeItem('cartId')
}

/** Starts a guest session, which checkout needs, or corrects the guest's email address. */
export async function identify(email: string) {
  if (shopper?.email === email) return
  if (shopper) await mutate(ChangeEmail, { email })
  else await mutate(Guest, { email })
  await resumeSession()
}

export async function loadCart() {
  if (shopper) return (await request(OwnCart, {})).me?.cart
  const id = localStorage.getItem('cartId')
  return id ? (await request(AnonymousCart, { id })).cart : null
}

export function rememberCart(id: string) {
  if (!shopper) localStorage.setItem('cartId', id)
}
