import type { UserError } from '@/graphql/errors'
import { useCartId } from '@/cart/useCartId'

/** Errors after which the guest cart can never be handed over: it is deleted or ordered. */
const HOPELESS = ['CART_NOT_FOUND', 'CART_NOT_ACTIVE', 'CART_ALREADY_ORDERED', 'VALIDATION_FAILED']

/**
 * Forgets the guest cart after a login has handed it over. After a temporary failure, the next refresh tries again. An
 * outage of the cart service arrives as a GraphQL error beside the account, not as a user error.
 */
export function forgetGuestCart(userErrors: readonly UserError[], fault: object | undefined) {
  if (!fault && userErrors.every(({ code }) => HOPELESS.includes(code))) useCartId().value = null
}
