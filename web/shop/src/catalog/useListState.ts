import { computed, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { categoryLink } from './categoryLink'
import { defaultSort, listLink, readListState, toVariables } from './listState'
import type { ListState } from './listState'
import type { useCategories } from './useCatalog'

/** The product list's state, read from the URL and written to it. */
export function useListState(slug: () => string | undefined, { categories, fetching }: ReturnType<typeof useCategories>) {
  const route = useRoute()
  const router = useRouter()
  const state = computed(() => readListState(route.query, slug()))

  /** Links from earlier releases name a category by its id: `/products?category=ID`. */
  const isRedirecting = computed(() => route.name === 'products' && Boolean(route.query.category))
  watchEffect(() => {
    if (!isRedirecting.value || fetching.value) return
    const { category, ...query } = route.query
    const id = String(category).toLowerCase()
    void router.replace({ path: categoryLink(categories.value.find((known) => known.id === id)?.slug ?? id), query })
  })

  /** Any change except paging returns to the first page. */
  async function change(changes: Partial<ListState>) {
    const next = { ...state.value, after: '', ...changes }
    if (changes.q !== undefined && changes.sort === undefined) next.sort = defaultSort(next)
    await router.push(listLink(next))
  }

  const pageAt = (after: string) => listLink({ ...state.value, after })

  return { state, change, pageAt, isRedirecting, variables: computed(() => toVariables(state.value)) }
}
