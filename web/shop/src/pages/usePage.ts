import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { ContentPageQuery, TermsQuery } from './documents'

/** A page by its slug, or a version of the terms. `page` is undefined while it loads, and null if there is none. */
export function usePage(wanted: { readonly slug?: string; readonly version?: string }) {
  const bySlug = useQuery({
    query: ContentPageQuery,
    variables: computed(() => ({ slug: wanted.slug ?? '' })),
    pause: computed(() => !wanted.slug),
    requestPolicy: 'cache-and-network',
  })
  const byVersion = useQuery({
    query: TermsQuery,
    variables: computed(() => ({ version: wanted.version ?? '' })),
    pause: computed(() => !wanted.version),
  })
  const active = () => (wanted.version ? byVersion : bySlug)
  return {
    page: computed(() => {
      // The previous page stays in `data` until the next one has arrived.
      if (active().fetching.value) return undefined
      return wanted.version ? byVersion.data.value?.terms : bySlug.data.value?.page
    }),
    sections: computed(() => (wanted.version ? [] : (bySlug.data.value?.sections ?? []))),
    error: computed(() => active().error.value),
    retry: () => void active().executeQuery({ requestPolicy: 'network-only' }),
  }
}
