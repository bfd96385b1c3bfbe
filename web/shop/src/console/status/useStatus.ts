import { createSharedComposable } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import { useLacks } from '../parts/access/useLacks'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { BackupStatusQuery, ProblemsQuery } from './documents'

export type Problem = ResultOf<typeof ProblemsQuery>['shopProblems'][number]

const PROBLEMS_EVERY_MS = 5_000
const BACKUP_EVERY_MS = 30_000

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
  const { data, error, refresh } = usePolledQuery({ query: BackupStatusQuery, variables: {} }, BACKUP_EVERY_MS)
  return { backup: computed(() => data.value?.backupStatus), error, refresh }
}
