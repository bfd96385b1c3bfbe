import type { AnyVariables, RequestPolicy, TypedDocumentNode } from '@urql/core'
import { useQuery } from '@urql/vue'
import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'

/** Counts this tab's changes to discount codes and the VAT ID, which `Cart` does not show. */
export const codeChanges = ref(0)

/** A fingerprint of a cart's lines and their total. */
export const contentOf = ({ items, total }: Cart) =>
  JSON.stringify([total.amount, total.currencyCode, ...items.map(({ id, quantity }) => [id, quantity])])

/** A fingerprint of all that this tab can change about a cart's prices. */
export const basisOf = (cart: Cart, changes = codeChanges.value) => contentOf(cart) + changes

/**
 * Runs a query for prices that depend on a cart, and repeats it when the cart's lines or codes change. A login starts a
 * new client, which repeats it too. `current` is undefined while the response may be outdated; `latest` keeps the last one.
 */
export function useQuote<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  cart: Ref<Cart | null>,
  variables: Readonly<Ref<NoInfer<Variables>>>,
  { isReady = (): boolean => true, requestPolicy = 'cache-and-network' as RequestPolicy },
) {
  const pause = computed(() => !cart.value?.itemCount || !isReady())
  const { data, error, fetching, stale, operation, executeQuery } = useQuery<Data, AnyVariables>({
    query: query as unknown as TypedDocumentNode<Data, AnyVariables>,
    // A new object with the same values would repeat the request.
    variables: computed<AnyVariables>((last) => (JSON.stringify(last) === JSON.stringify(variables.value) ? last : variables.value)),
    pause,
    requestPolicy,
  })
  async function refresh() {
    if (!pause.value) await executeQuery({ requestPolicy: 'network-only' })
  }

  watch(
    () => cart.value && basisOf(cart.value),
    (now, before) => void (now && before && refresh()),
  )

  // Until the next response arrives, `data` holds the one for the previous variables.
  const isCurrent = computed(() => JSON.stringify(operation.value?.variables) === JSON.stringify(variables.value))
  const current = computed(() => (isCurrent.value && !fetching.value && !stale.value ? (data.value as Data | undefined) : undefined))
  const latest = computed<Data | undefined>((last) => current.value ?? last)
  return { current, latest, error, refresh }
}
