import { createSharedComposable } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import { useFormat } from '@/ui/useFormat'
import { useLacks } from '../parts/access/useLacks'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { BackupStatusQuery, ProblemsQuery } from './documents'

export type Problem = ResultOf<typeof ProblemsQuery>['shopProblems'][number]

const PROBLEMS_EVERY_MS = 5_000
const BACKUP_EVERY_MS = 5_000

/** The shop's problems, most serious first; undefined until they are known. All components share one poll. */
export const useProblems = createSharedComposable(() => {
  const { locale } = useI18n()
  const variables = computed(() => ({ language: locale.value }))
  const { data, latestError, refresh } = usePolledQuery({ query: ProblemsQuery, variables, pause: useLacks('SYSTEM_READ') }, PROBLEMS_EVERY_MS)
  const problems = computed(() => data.value?.shopProblems)
  return { problems, urgentCount: computed(() => problems.value?.filter(({ urgent }) => urgent).length ?? 0), error: latestError, refresh }
})

/** The scheduled backups: undefined until they are known, and null if there are none. */
export function useBackupStatus() {
  const { data, error, readAt, refresh } = usePolledQuery({ query: BackupStatusQuery, variables: {} }, BACKUP_EVERY_MS)
  const { t } = useI18n()
  const { date, dateTime, formatDate } = useFormat()
  const backup = computed(() => data.value?.backupStatus)

  const state = computed(() => {
    if (!backup.value) return 'off'
    if (backup.value.failure || backup.value.continuousFailure) return 'failed'
    if (backup.value.overdue) return 'overdue'
    return backup.value.recoverableUntil ? 'current' : 'waiting'
  })
  const recoverable = computed(() => {
    const until = backup.value?.recoverableUntil
    if (!until || !readAt.value) return undefined
    const isToday = date(until) === date(readAt.value.toISOString())
    return t('consoleStatus.backups.note', { time: isToday ? formatDate(until, { timeStyle: 'short' }) : dateTime(until) })
  })
  return { backup, state, recoverable, error, refresh }
}
