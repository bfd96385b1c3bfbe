import type { AnyVariables, TypedDocumentNode } from '@urql/core'
import { useIntervalFn } from '@vueuse/core'
import { computed, reactive, shallowRef } from 'vue'
import type { RouteLocationNormalizedLoaded } from 'vue-router'
import { useShop } from '@/shop/useShop'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useFilters } from '../parts/lists/useFilters'
import { localMinute } from '../parts/time/localTime'
import { COMPARISONS, earlierOf, problemOf, rangeOf } from './dateRange'

export const RANGE_FILTERS = ['range', 'from', 'to', 'days', 'compare'] as const
const REPORT_PAGES: unknown[] = ['console', 'console-reports', 'console-books', 'console-tax-report', 'console-invoices']
// Slow, because the books' reports read every order of their period.
const EVERY_MS = 120_000

/** A link to a page, which keeps the date range from one report to the next. */
export function keepingRange(route: RouteLocationNormalizedLoaded, name: string) {
  const kept = REPORT_PAGES.includes(route.name) && REPORT_PAGES.includes(name) ? RANGE_FILTERS : []
  return { name, query: Object.fromEntries(kept.filter((key) => route.query[key]).map((key) => [key, route.query[key]])) }
}

/** The date range and comparison in the URL. `fallback` is a preset, or `all` for a list that needs no dates. */
export function useDateRange(fallback: string) {
  const { shop } = useShop()
  const { filters } = useFilters(...RANGE_FILTERS)
  const now = shallowRef(new Date())
  useIntervalFn(() => {
    if (!document.hidden) now.value = new Date()
  }, EVERY_MS)

  const range = computed(() => rangeOf(filters.value, localMinute(now.value, shop.value.timeZone).slice(0, 10), fallback))
  const problem = computed(() => (fallback === 'all' ? null : problemOf(range.value)))
  const comparison = computed(() => COMPARISONS.find((name) => name === filters.value.compare) ?? 'previous')
  return reactive({
    isOptional: fallback === 'all',
    name: computed(() => range.value.name),
    period: computed(() => ({ from: range.value.from, to: range.value.to })),
    problem,
    comparison,
    earlier: computed(() =>
      comparison.value === 'none' || problemOf(range.value) ? null : earlierOf(range.value, comparison.value, now.value, shop.value.timeZone),
    ),
  })
}

export type DateRange = ReturnType<typeof useDateRange>

/** Runs a query for a valid range and for its comparison. The component needs `keyOf(dates)` as its key. */
export function useCompared<Data, Variables>(query: TypedDocumentNode<Data, Variables>, dates: DateRange, more?: () => Record<'current' | 'earlier', object>) {
  const read = (variables: () => Record<string, unknown>, pause: () => boolean) =>
    usePolledQuery({ query: query as unknown as TypedDocumentNode<Data, AnyVariables>, variables: computed(variables), pause: computed(pause) }, EVERY_MS)
  const current = read(() => ({ ...dates.period, ...more?.().current }), () => dates.problem !== null)
  const earlier = read(() => ({ ...dates.earlier, ...more?.().earlier }), () => dates.earlier === null)
  return {
    current: current.data,
    earlier: earlier.data,
    fetching: current.fetching,
    error: computed(() => current.error.value ?? earlier.error.value),
    retry: () => [current, earlier].forEach(({ refresh }) => void refresh()),
  }
}

/** Changes with the days, but not with the time, so that figures stay while they are updated. */
export const keyOf = ({ period, earlier }: DateRange) => [period.from, period.to, earlier?.from, earlier?.to].join()
