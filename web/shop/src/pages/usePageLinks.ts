import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { graphql } from '@/graphql/tada'

// Not in documents.ts, because the footer loads this on every first visit.
const PageLinksQuery = graphql(`
  query PageLinks {
    pages {
      slug
      title
      kind
      published
      version
    }
  }
`)

/** The published pages; undefined until they are loaded. */
export function usePageLinks() {
  const { data } = useQuery({ query: PageLinksQuery, requestPolicy: 'cache-and-network' })
  // Admins also receive unpublished pages.
  return { pages: computed(() => data.value?.pages.filter(({ published }) => published)) }
}

export type PageLink = NonNullable<ReturnType<typeof usePageLinks>['pages']['value']>[number]
