import { useClientHandle } from '@urql/vue'
import { CurrentCartQuery } from '@/cart/documents'
import { useCartId } from '@/cart/useCartId'
import { useSession } from './useSession'

/** Returns a function that finds the cart for a login to hand over: this browser's anonymous one, or else the guest's. */
export function useGuestCartId() {
  const { client } = useClientHandle()
  const { user } = useSession()
  const anonymousId = useCartId()

  return async (): Promise<string | null> => {
    if (anonymousId.value || !user.value?.isGuest) return anonymousId.value
    // The header has loaded this. The server finds a guest's cart too, but a retry needs the id.
    const { data } = await client.query(CurrentCartQuery, { id: '', isGuest: false })
    return data?.me?.cart?.status === 'ACTIVE' ? data.me.cart.id : null
  }
}
