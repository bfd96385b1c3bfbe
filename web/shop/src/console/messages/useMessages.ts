import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { ActsQuery, DeadLetterQuery, DeadLettersQuery, OutboxEventQuery, OutboxQuery } from './documents'

export type Outbox = ResultOf<typeof OutboxQuery>['outboxes'][number]
export type UnsentEvent = ResultOf<typeof OutboxQuery>['outboxEvents']['items'][number]
export type OperatorAct = ResultOf<typeof ActsQuery>['operatorActs'][number]

const POLL_EVERY_MS = 5_000

export function useDeadLetters(variables: () => VariablesOf<typeof DeadLettersQuery>) {
  const query = usePolledQuery({ query: DeadLettersQuery, variables }, POLL_EVERY_MS)
  return {
    list: useList(query, (data) => data.deadLetters),
    total: computed(() => query.data.value?.deadLetters.total ?? 0),
    unreachable: computed(() => query.data.value?.deadLetters.unreachable ?? []),
    isCurrent: query.isCurrent,
  }
}

export function useDeadLetter(variables: () => VariablesOf<typeof DeadLetterQuery>) {
  const { data, ...query } = useFreshQuery({ query: DeadLetterQuery, variables })
  return { ...query, deadLetter: computed(() => data.value?.deadLetter ?? null), acts: computed(() => data.value?.operatorActs ?? []) }
}

/** Each outbox's summary, and a page of unsent events. */
export function useOutbox(variables: () => VariablesOf<typeof OutboxQuery>) {
  const query = usePolledQuery({ query: OutboxQuery, variables }, POLL_EVERY_MS)
  return { outboxes: computed(() => query.data.value?.outboxes ?? []), list: useList(query, (data) => data.outboxEvents) }
}

export function useOutboxEvent(variables: () => VariablesOf<typeof OutboxEventQuery>) {
  const { data, ...query } = usePolledQuery({ query: OutboxEventQuery, variables }, POLL_EVERY_MS)
  return { ...query, event: computed(() => data.value?.outboxEvent ?? null), acts: computed(() => data.value?.operatorActs ?? []) }
}

/** A page of the audit log, newest first, after the entry `after`. */
export function useAuditLog(perPage: number, after: MaybeRefOrGetter<string | null> = null) {
  // One extra entry shows whether there is a next page.
  const variables = () => ({ first: perPage + 1, after: toValue(after) })
  return useList(useFreshQuery({ query: ActsQuery, variables }), ({ operatorActs }) => {
    const items = operatorActs.slice(0, perPage)
    return { items, nextCursor: operatorActs.length > perPage ? (items.at(-1)?.id ?? null) : null }
  })
}
