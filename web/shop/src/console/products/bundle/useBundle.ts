import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Ref } from 'vue'
import { useFreshQuery } from '../../parts/data/useFreshQuery'
import { useList } from '../../parts/lists/useList'
import { isBundle } from '../productForm'
import { BundleQuery, ComponentSearchQuery } from './documents'

export function useBundle(id: () => string | undefined) {
  const { data, error, executeQuery } = useQuery({ query: BundleQuery, variables: computed(() => ({ id: id() ?? '' })), pause: !id(), requestPolicy: 'network-only' })
  const stock = computed(() => data.value?.product?.stock)
  return {
    components: computed(() => data.value?.product?.components.flatMap(({ product, quantity }) => (product ? [{ product, quantity }] : []))),
    /** The unsold units at all locations, which a variant loses when it becomes a bundle. */
    ownUnits: computed(() => stock.value?.levels.reduce((sum, { onHand }) => sum + onHand, -stock.value.committed) ?? 0),
    error,
    reload: () => void (id() && executeQuery({ requestPolicy: 'network-only' })),
  }
}

/** The variants that match a text and can be in a bundle. */
export function useComponentSearch(q: Ref<string>) {
  const query = useFreshQuery({ query: ComponentSearchQuery, variables: () => ({ q: q.value }), pause: () => !q.value, requestPolicy: 'network-only' })
  return useList(query, (data) => data.products.edges.map(({ node }) => node).filter((node) => !node.giftCard && !node.download && !isBundle(node)))
}
