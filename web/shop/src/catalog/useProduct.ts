import { useQuery } from '@urql/vue'
import { computed, toValue, watch } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { ResultOf } from '@/graphql/tada'
import { VariantDetailsQuery } from './details/documents'
import { ProductQuery, ProductSlugQuery } from './documents'
import { chosenVariant, isId, variantLink } from './productLink'
import { offeredVariants } from './variants'

export type Product = NonNullable<ResultOf<typeof ProductQuery>['productGroup']>
export type Variant = Product['variants'][number]

/** Replaces a URL that names a variant's id with the one of its product. An id that no variant has may still be a slug. */
function useRedirectFromId(slug: MaybeRefOrGetter<string>) {
  const route = useRoute()
  const router = useRouter()
  const id = computed(() => toValue(slug).toLowerCase())
  const { data, error, fetching, executeQuery } = useQuery({
    query: ProductSlugQuery,
    variables: computed(() => ({ id: id.value })),
    pause: computed(() => !isId(id.value)),
  })
  watch(
    [data, id],
    () => {
      const found = data.value?.product
      if (found?.id !== id.value || !found.group) return
      const link = variantLink(found.id, found.group)
      void router.replace({ ...link, query: { ...route.query, ...link.query } })
    },
    { immediate: true },
  )
  const isSlug = computed(() => {
    if (!isId(id.value)) return true
    return !fetching.value && data.value !== undefined && (data.value.product?.group?.slug ?? id.value) === id.value
  })
  return { isSlug, error, executeQuery }
}

/** A product by its slug, and the variant that the URL chooses; `isGone` if the catalogue has no such product. */
export function useProduct(slug: MaybeRefOrGetter<string>) {
  const route = useRoute()
  const router = useRouter()
  const redirect = useRedirectFromId(slug)
  const { data, error, fetching, stale, executeQuery } = useQuery({
    query: ProductQuery,
    variables: computed(() => ({ slug: toValue(slug) })),
    pause: computed(() => !redirect.isSlug.value),
    requestPolicy: 'cache-and-network',
  })
  const waiting = computed(() => !redirect.isSlug.value || fetching.value || stale.value)
  // The previous product stays in `data` until the next one has arrived.
  const product = computed(() => {
    const group = data.value?.productGroup ?? undefined
    return waiting.value && group?.slug !== toValue(slug) ? undefined : group
  })
  const variants = computed(() => offeredVariants(product.value?.variants ?? []))
  const variant = computed(() => chosenVariant(variants.value, route.query.variant))

  const { data: details, fetching: isLoadingDetails } = useQuery({
    query: VariantDetailsQuery,
    variables: computed(() => ({ id: variant.value?.id ?? '' })),
    pause: computed(() => !variant.value),
  })

  return {
    product,
    variants,
    variant,
    /** Those of the previous variant stay until the next have arrived. */
    details: computed(() => (details.value?.product?.groupId === product.value?.id ? details.value?.product : undefined)),
    awaitsDetails: computed(() => isLoadingDetails.value && !details.value),
    /** Adds nothing to the history: Back leaves the product. */
    choose: ({ id }: Variant) => router.replace({ query: { ...route.query, variant: id } }),
    isGone: computed(() => !waiting.value && data.value !== undefined && !variant.value),
    error: computed(() => (redirect.isSlug.value ? error.value : redirect.error.value)),
    waiting,
    retry: () => (redirect.isSlug.value ? executeQuery : redirect.executeQuery)({ requestPolicy: 'network-only' }),
  }
}
