import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { usePolledQuery } from '../parts/usePolledQuery'
import { CancelImportMutation, ImportQuery, PreviewImportMutation, StartImportMutation } from './documents'
import type { Settings } from './documents'

const RUNNING_MS = 700
const IDLE_MS = 15_000

/** An import on the server: its polled state, and the commands for it. */
export function useImportJob(id: string) {
  const everyMs = ref(RUNNING_MS)
  const { data, error, fetching, refresh } = usePolledQuery({ query: ImportQuery, variables: { id } }, everyMs)
  const job = computed(() => data.value?.productImport)
  const isRunning = computed(() => ['PREVIEWING', 'IMPORTING', 'DOWNLOADING'].includes(job.value?.status ?? ''))
  watch(isRunning, (running) => (everyMs.value = running ? RUNNING_MS : IDLE_MS), { immediate: true })

  const preview = useAction(PreviewImportMutation)
  const start = useAction(StartImportMutation)
  const cancel = useAction(CancelImportMutation)
  const actions = [preview, start, cancel]

  /** Previews the file again with changed settings, so that the preview always shows what Import does. */
  function change(changes: Partial<Settings>) {
    if (!job.value) return
    const { currencyCode, encoding, decimalSeparator, resetStock, downloadImages, headingMap } = { ...job.value, ...changes }
    const pairs = headingMap.map(({ from, to }) => ({ from, to }))
    void preview.run({ id, currencyCode, encoding, decimalSeparator, resetStock, downloadImages, headingMap: pairs })
  }

  return {
    job,
    isRunning,
    error,
    fetching,
    refresh,
    change,
    start: () => start.run({ id }),
    cancel: () => cancel.run({ id }),
    pending: computed(() => actions.some((action) => action.pending.value)),
    errors: computed(() => actions.flatMap((action) => action.userErrors.value)),
    fault: computed(() => actions.map((action) => action.fault.value).find(Boolean)),
  }
}
