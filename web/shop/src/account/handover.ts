import type { UserError } from '@/graphql/errors'
import { useCartId } from '@/cart/useCartId'

/** Errors after which the guest cart can never be handed over: it is deleted or ordered. */
const HOPELESS = ['CART_NOT_FOUND', 'CART_NOT_ACTIVE', 'CART_ALREADY_ORDERED', 'VALIDATION_FAILED']

/**
 * Whether a login could not take the guest cart, so that the next refresh must try again. An outage of the cart service
 * arrives as a GraphQL error beside the account, not as a user error.
 */
export const isCartLeft = (userErrors: readonly UserError[], fault: object | undefined) =>
  Boolean(fault) || userErrors.some(({ code }) => !HOPELESS.includes(code))

/** Forgets the guest cart after a refresh has handed it over. */
export function forgetGuestCart(userErrors: readonly UserError[], fault: object | undefined) {
  if (!isCartLeft(userErrors, fault)) useCartId().value = null
}
