import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { SetupQuery } from './documents'

export type Setup = ReturnType<typeof setupOf>

/** Backups are the last step before going live. The API has them in a field of their own. */
function setupOf({ setup: { steps, backups, ...rest } }: ResultOf<typeof SetupQuery>) {
  return { ...rest, steps: [...steps.slice(0, -1), { kind: 'BACKUPS' as const, done: backups }, ...steps.slice(-1)] }
}

/** The setup checklist. It asks every service, so it is read once per page and not polled. */
export function useSetup() {
  const { data, error, refresh } = useFreshQuery({ query: SetupQuery, requestPolicy: 'network-only' })
  const setup = computed(() => data.value && setupOf(data.value))
  return {
    setup,
    progress: computed(() => {
      const steps = setup.value?.steps ?? []
      return { done: steps.filter((step) => step.done).length, total: steps.length }
    }),
    error,
    refresh,
  }
}
