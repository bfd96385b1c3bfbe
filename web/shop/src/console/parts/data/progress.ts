import type { CombinedError } from '@urql/core'
import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { UserError } from '@/graphql/errors'

/** The state of a request that changes something, as `useAction` returns it. */
export interface Progress {
  pending?: MaybeRefOrGetter<boolean>
  userErrors?: MaybeRefOrGetter<readonly UserError[]>
  fault?: MaybeRefOrGetter<CombinedError | undefined>
  reset?: () => void
}

/** The state of several actions as one. */
export function combined(...actions: Progress[]) {
  return {
    pending: computed(() => actions.some(({ pending }) => toValue(pending))),
    userErrors: computed(() => actions.flatMap(({ userErrors }) => toValue(userErrors) ?? [])),
    fault: computed(() => actions.map(({ fault }) => toValue(fault)).find(Boolean)),
    reset: () => actions.forEach(({ reset }) => reset?.()),
  }
}
