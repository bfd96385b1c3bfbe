import { readonly, ref } from 'vue'

const intended = ref<string | null>(null)

/**
 * The order whose payment page the shopper has just asked for. It is kept in memory and taken once, so that neither Back
 * nor a reload sends them to that page again.
 */
export const paymentIntent = readonly(intended)

export const intendToPay = (orderId: string) => void (intended.value = orderId)

export function takeIntent(orderId: string): boolean {
  const isIntended = intended.value === orderId
  intended.value = null
  return isIntended
}
