import { computed, ref, watch } from 'vue'
import { IDLE_MS, RUNNING_MS, isRunning } from '../imports/jobs'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { MoveImportsQuery, MoveReportQuery } from './documents'
import { moveJobs } from './moveJobs'

const REPORT_MS = 120_000

/** The move's imports and its report. Both come from the server, so a reload or another device shows the same. */
export function useMove() {
  const everyMs = ref(RUNNING_MS)
  const imports = usePolledQuery({ query: MoveImportsQuery, variables: {}, requestPolicy: 'network-only' }, everyMs)
  const report = usePolledQuery({ query: MoveReportQuery, variables: {}, requestPolicy: 'network-only' }, REPORT_MS)
  const jobs = computed(() => moveJobs(imports.data.value?.productImports ?? []))

  // "Import all" must wait until the list has the file that was added last.
  const added = ref<string>()
  const isListing = computed(() => Boolean(added.value) && !imports.data.value?.productImports.some(({ id }) => id === added.value))

  watch([jobs, isListing], ([{ open, done }]) => (everyMs.value = isListing.value || [...open, ...done].some(isRunning) ? RUNNING_MS : IDLE_MS))
  watch(() => jobs.value.done.map(({ id, status }) => id + status).join(), report.refresh)

  return {
    jobs,
    report: computed(() => (report.data.value?.moveReport.kinds.length ? report.data.value.moveReport : undefined)),
    fetching: computed(() => imports.fetching.value || report.fetching.value),
    error: computed(() => imports.latestError.value ?? report.latestError.value),
    isListing,
    expectJob: (id: string) => (added.value = id),
    retry: () => Promise.all([imports.refresh(), report.refresh()]),
  }
}
