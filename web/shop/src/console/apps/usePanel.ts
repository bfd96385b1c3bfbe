import { useQuery } from '@urql/vue'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import { AppPanelQuery, RunAppActionMutation } from './panelDocuments'

export type PanelTarget = Omit<VariablesOf<typeof AppPanelQuery>, 'language'>
export type AppPlace = PanelTarget['place']
export type PanelAction = NonNullable<ResultOf<typeof AppPanelQuery>['appPanel']>['actions'][number]

/** One app's panel for one object, and its actions. */
export function usePanel(target: PanelTarget) {
  const { locale } = useI18n()
  const variables = computed(() => ({ ...target, language: locale.value }))
  const { data, error, fetching, executeQuery } = useQuery({ query: AppPanelQuery, variables, requestPolicy: 'network-only' })
  const reload = () => void executeQuery()

  const attempt = ref<Attempt | null>(null)
  const { run, ...progress } = useAction(RunAppActionMutation, attempt)
  /** The attempts that have not succeeded, by action. The app may have acted, so the next click must have the same key. */
  const unfinished = new Map<string, Attempt | null>()

  async function runAction(actionId: string) {
    if (progress.pending.value) return null
    attempt.value = unfinished.get(actionId) ?? null
    const running = run({ ...variables.value, actionId })
    unfinished.set(actionId, attempt.value)
    const result = (await running)?.result
    if (result) {
      unfinished.delete(actionId)
      reload()
    }
    return result
  }

  return { panel: computed(() => data.value?.appPanel), error, fetching, reload, runAction, ...progress }
}
