import { StorageSerializers, useSessionStorage } from '@vueuse/core'
import { onScopeDispose, ref } from 'vue'
import type { UserError } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import type { Money } from '@/ui/useFormat'
import { UpdateBySkuMutation } from './documents'
import type { PriceChange } from './repricing'

/** Orders for a batch's variants wait while it is written, so it stays below the API's limit of 1,000. */
export const BATCH_SIZE = 250

interface Job {
  total: number
  waiting: { sku: string; price: Money; expectedVersion: number }[]
  skipped: { sku: string; error: UserError }[]
}

const stored = <Value>(key: string) =>
  useSessionStorage<Value | null>(key, null, { serializer: StorageSerializers.object, shallow: true, deep: false, flush: 'sync', listenToStorageChanges: false })

/**
 * Saves previewed prices in batches. It sends amounts, never a percentage, so a repeated batch cannot compound. The job
 * survives a reload, because starting again would reprice the variants that are already done.
 */
export function usePriceJob() {
  const job = stored<Job>('prost.priceJob')
  const { run, userErrors, fault } = useAction(UpdateBySkuMutation, stored<Attempt>('prost.priceJob.attempt'))
  const isRunning = ref(false)
  let isPaused = false
  const pause = () => void (isPaused = true)
  onScopeDispose(pause)

  async function resume() {
    if (isRunning.value) return
    isRunning.value = true
    isPaused = false
    while (!isPaused && job.value?.waiting.length) {
      const { total, waiting, skipped }: Job = job.value
      const payload = await run({ items: waiting.slice(0, BATCH_SIZE) })
      if (!payload?.results) break
      const refused = payload.results.flatMap(({ sku, userErrors: [error] }) => (error ? [{ sku, error }] : []))
      job.value = { total, waiting: waiting.slice(BATCH_SIZE), skipped: [...skipped, ...refused] }
    }
    isRunning.value = false
  }

  function start(changes: readonly PriceChange[]) {
    const waiting = changes.map(({ variant, price }) => ({ sku: variant.sku, price, expectedVersion: variant.version }))
    job.value ??= { total: waiting.length, waiting, skipped: [] }
    return resume()
  }

  return { job, start, resume, pause, isRunning, userErrors, fault }
}
