import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { combined } from '../parts/data/progress'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { CancelImportMutation, ImportQuery, PreviewImportMutation, StartImportMutation } from './documents'
import { IDLE_MS, RUNNING_MS, isRunning } from './jobs'

/** The polled state of an import. */
export function useImportJob(id: string) {
  const everyMs = ref(RUNNING_MS)
  const { data, error, fetching, refresh } = usePolledQuery({ query: ImportQuery, variables: { id } }, everyMs)
  const job = computed(() => data.value?.productImport)
  watch(job, (now) => (everyMs.value = now && isRunning(now) ? RUNNING_MS : IDLE_MS), { immediate: true })
  return { job, error, fetching, refresh }
}

/** The commands for imports, with their combined state. */
export function useImportActions() {
  const preview = useAction(PreviewImportMutation)
  const start = useAction(StartImportMutation)
  const cancel = useAction(CancelImportMutation)
  const { pending, userErrors: errors, fault } = combined(preview, start, cancel)
  return { preview: preview.run, start: start.run, cancel: cancel.run, pending, errors, fault }
}
