import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { LocationQueryRaw } from 'vue-router'

/** A list's position in the URL, for its query and its `<PageTurner>`. */
export interface Paging {
  /** The cursor that the current page follows, or null on the first page. */
  readonly after: string | null
  pageAt: (after: string) => { query: LocationQueryRaw }
}

/** A list's filters. They are kept only in the URL, so they survive links, reloads and Back. */
export function useFilters<Name extends string = never>(...names: Name[]) {
  type Filters = Record<Name | 'after', string>
  const route = useRoute()
  const router = useRouter()

  const filters = computed(
    () =>
      Object.fromEntries(
        [...names, 'after'].map((name) => {
          const value = route.query[name]
          return [name, typeof value === 'string' ? value : '']
        }),
      ) as Filters,
  )

  /** The link target for a change of filters. Any change except paging returns to the first page. */
  function withChanges(changes: Partial<Filters>): { query: LocationQueryRaw } {
    const next = { ...filters.value, after: '', ...changes }
    return { query: Object.fromEntries(Object.entries(next).filter(([, value]) => value !== '')) }
  }

  const paging: Paging = {
    get after() {
      return filters.value.after || null
    },
    pageAt: (after) => withChanges({ after } as Partial<Filters>),
  }

  const change = (changes: Partial<Filters>) => router.push(withChanges(changes))
  /** For typing, which should not fill the browser's history. */
  const retype = (changes: Partial<Filters>) => router.replace(withChanges(changes))

  function modelsOf(navigate: typeof change) {
    const models = {} as Record<Name, string>
    for (const name of names) {
      Object.defineProperty(models, name, { get: () => filters.value[name], set: (value) => navigate({ [name]: value } as Partial<Filters>) })
    }
    return models
  }

  return {
    filters,
    paging,
    withChanges,
    change,
    retype,
    /** The filters for `v-model`: setting one of `picked` is a `change`, and one of `typed` a `retype`. */
    picked: modelsOf(change),
    typed: modelsOf(retype),
    /** The `FilterTabs` for the values of one filter. */
    tabsOf: (name: Name, values: readonly string[], textOf: (value: string) => string) =>
      values.map((value) => ({ value, text: textOf(value), to: withChanges({ [name]: value } as Partial<Filters>) })),
  }
}
