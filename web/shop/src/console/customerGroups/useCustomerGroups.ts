import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { AccountGroupQuery, CustomerGroupsQuery } from './documents'

export type CustomerGroup = ResultOf<typeof CustomerGroupsQuery>['customerGroups'][number]

const EVERY_MS = 30_000

export function useCustomerGroups() {
  const { data, error, fetching, refresh } = usePolledQuery({ query: CustomerGroupsQuery, variables: {} }, EVERY_MS)
  const groups = computed(() => data.value?.customerGroups ?? [])
  return {
    groups,
    options: computed(() => groups.value.map(({ id, name }) => ({ value: id, text: name }))),
    nameOf: (groupId: string | null) => groups.value.find(({ id }) => id === groupId)?.name,
    error,
    fetching,
    refresh,
  }
}

/** `groupId` is undefined while it loads, and empty for an account without a group. */
export function useAccountGroup(accountId: () => string | undefined) {
  const variables = computed(() => ({ accountId: accountId() ?? '' }))
  const { data, isCurrent, error, refresh } = usePolledQuery({ query: AccountGroupQuery, variables, pause: computed(() => !accountId()) }, EVERY_MS)
  return { groupId: computed(() => (isCurrent.value ? (data.value?.customerGroupMembership?.groupId ?? '') : undefined)), error, refresh }
}
