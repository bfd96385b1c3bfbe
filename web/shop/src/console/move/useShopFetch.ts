import { useMutation } from '@urql/vue'
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import type { ImportRow } from '../imports/documents'
import { useImportActions } from '../imports/useImportJob'
import { FetchShopMutation } from './documents'

const KINDS = {
  WOO_COMMERCE: ['SETTINGS', 'PRODUCTS', 'CUSTOMERS', 'ORDERS', 'DISCOUNTS', 'REVIEWS', 'CONTENT'],
  SHOPIFY: ['CONTENT'],
} as const
type Kind = (typeof KINDS)['WOO_COMMERCE'][number]
type Access = { source: keyof typeof KINDS; url: string; consumerKey?: string; consumerSecret?: string }

/** Fetches another shop step by step, and requests the previews. Leaving the page stops it. */
export function useShopFetch(openJobs: () => readonly ImportRow[], onFetched: (id: string) => void) {
  const step = useMutation(FetchShopMutation)
  const actions = useImportActions()
  const progress = shallowRef<{ kind: Kind; fetched: number; total?: number | null; retryReason?: string | null }>()
  const isBusy = ref(false)
  /** The kinds that an interrupted run has finished. The server resumes the next one. */
  const finished = new Set<`${Kind} ${string}`>()
  let isLeft = false
  onScopeDispose(() => (isLeft = true))

  async function fetchKind(kind: Kind, access: Access) {
    progress.value = { kind, fetched: 0 }
    while (!isLeft) {
      const state = (await step.executeMutation({ input: { records: kind, ...access } })).data?.fetchShop.fetch
      if (!state || state.complete) return state?.productImport
      progress.value = { kind, ...state }
      await new Promise((resolve) => setTimeout(resolve, state.retryAfterSeconds * 1000))
    }
  }

  async function fetchAll(access: Access) {
    for (const kind of KINDS[access.source].filter((kind) => !finished.has(`${kind} ${access.url}`))) {
      const job = await fetchKind(kind, access)
      if (!job) return
      const outdated = openJobs().find((old) => old.status === 'READY' && old.kind === kind && old.fileName === job.fileName)
      if (!(await actions.preview({ id: job.id, keepEdits: true, downloadImages: true }))) return
      if (outdated) await actions.cancel({ id: outdated.id })
      finished.add(`${kind} ${access.url}`)
      onFetched(job.id)
    }
    finished.clear()
  }

  async function connect(access: Access) {
    if (isBusy.value) return
    isBusy.value = true
    await fetchAll(access).finally(() => (isBusy.value = false))
  }

  return {
    connect,
    isBusy,
    progress,
    errors: computed(() => (isBusy.value ? [] : [...(step.data.value?.fetchShop.userErrors ?? []), ...actions.errors.value])),
    fault: computed(() => (isBusy.value ? undefined : (step.error.value ?? actions.fault.value))),
  }
}
