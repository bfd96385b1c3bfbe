import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import { useRouter } from 'vue-router'
import { graphql } from '@/graphql/tada'

const VariantIdsQuery = graphql('query VariantIds($id: ID!) { productGroup(id: $id) { id variants { id } } }')

/** Sales reports link by a group's id. If `id` is no variant's, this opens that group's first one. Returns whether it is looking. */
export function useFirstVariant(id: () => string, isUnknown: () => boolean) {
  const router = useRouter()
  const { data, fetching } = useQuery({
    query: VariantIdsQuery,
    variables: computed(() => ({ id: id() })),
    pause: computed(() => !isUnknown()),
    requestPolicy: 'network-only',
  })
  watch(data, (found) => {
    const first = found?.productGroup?.id === id() ? found?.productGroup?.variants[0] : undefined
    if (first) void router.replace({ name: 'console-product', params: { id: first.id } })
  })
  return fetching
}
