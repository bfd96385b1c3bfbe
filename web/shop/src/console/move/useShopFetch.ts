import { useMutation } from '@urql/vue'
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import type { ImportRow } from '../imports/documents'
import { useImportActions } from '../imports/useImportJob'
import { FetchWooCommerceMutation } from './documents'

const KINDS = ['PRODUCTS', 'CUSTOMERS', 'ORDERS', 'DISCOUNTS'] as const
type Kind = (typeof KINDS)[number]
type Access = Record<'url' | 'consumerKey' | 'consumerSecret', string>

/** Fetches a WooCommerce shop step by step, and requests the previews. Leaving the page stops it. */
export function useShopFetch(openJobs: () => readonly ImportRow[], onFetched: (id: string) => void) {
  const step = useMutation(FetchWooCommerceMutation)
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
      const state = (await step.executeMutation({ input: { kind, ...access } })).data?.fetchWooCommerce.fetch
      if (!state || state.complete) return state?.productImport
      progress.value = { kind, ...state }
      await new Promise((resolve) => setTimeout(resolve, state.retryAfterSeconds * 1000))
    }
  }

  async function fetchAll(access: Access) {
    for (const kind of KINDS.filter((kind) => !finished.has(`${kind} ${access.url}`))) {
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
    errors: computed(() => (isBusy.value ? [] : [...(step.data.value?.fetchWooCommerce.userErrors ?? []), ...actions.errors.value])),
    fault: computed(() => (isBusy.value ? undefined : (step.error.value ?? actions.fault.value))),
  }
}
