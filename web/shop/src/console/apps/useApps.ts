import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { AppQuery, AppsQuery } from './documents'
import type { AppFields } from './documents'

export type App = ResultOf<typeof AppFields>
export type AppSettings = Omit<App, 'id' | 'pending' | 'failing'>
export type AppCall = NonNullable<ResultOf<typeof AppQuery>['app']>['calls'][number]

const EVERY_MS = 5_000

export const mayHide = (app: Pick<App, 'capabilities' | 'hidesMethods'>) => app.hidesMethods && app.capabilities.includes('SHIPPING_RATES')
export const hasTestMode = ({ capabilities }: Pick<App, 'capabilities'>) => capabilities.includes('PAYMENT') || capabilities.includes('LABELS')

export const useApps = () => useList(usePolledQuery({ query: AppsQuery, requestPolicy: 'network-only' }, EVERY_MS), (data) => data.apps)

/** `app` is undefined while it loads, and null if there is none. */
export function useApp(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data, error, isCurrent, refresh } = usePolledQuery({ query: AppQuery, variables, requestPolicy: 'network-only' }, EVERY_MS)
  return { app: computed(() => (isCurrent.value ? data.value?.app : undefined)), error, refresh }
}
