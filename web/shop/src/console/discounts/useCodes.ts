import type { CombinedError } from '@urql/core'
import { onScopeDispose, ref, shallowRef } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { GenerateCodesMutation, GeneratedCodesQuery } from './documents'

export const MAX_CODES_PER_RUN = 100_000
const BATCH = 2_000

/** Generates single-use codes in batches. `codes` holds those generated so far. */
export function useCodeGeneration(discountId: string) {
  const { run, userErrors, fault } = useAction(GenerateCodesMutation)
  const codes = shallowRef<readonly string[]>([])
  const isRunning = ref(false)
  let isStopped = false
  const stop = () => (isStopped = true)
  onScopeDispose(stop)

  /** Continues until there are `total` codes. After a lost response, the same batch is repeated with its idempotency key. */
  async function generate(total: number, prefix: string) {
    if (isRunning.value) return
    isRunning.value = true
    isStopped = false
    while (!isStopped && codes.value.length < total) {
      const payload = await run({ discountId, count: Math.min(BATCH, total - codes.value.length), prefix: prefix || null })
      if (!payload?.codes?.length) break
      codes.value = codes.value.concat(payload.codes)
    }
    isRunning.value = false
  }

  return { codes, generate, stop, isRunning, userErrors, fault }
}

/** Reads all generated codes of a discount, page by page. `count` is null unless it is reading. */
export function useCodeExport(id: string) {
  const read = useReading()
  const count = ref<number | null>(null)
  const fault = shallowRef<CombinedError>()

  /** Returns null if a page fails, because a partial file would look complete. */
  async function readCodes() {
    const found: { code: string; used: boolean }[] = []
    let after: string | null = null
    fault.value = undefined
    try {
      do {
        count.value = found.length
        const page: ResultOf<typeof GeneratedCodesQuery> = await read(GeneratedCodesQuery, { id, after })
        if (!page.discount) return null
        const { edges, pageInfo } = page.discount.generatedCodes
        found.push(...edges.map((edge) => edge.node))
        after = pageInfo.hasNextPage ? pageInfo.endCursor : null
      } while (after)
      return found
    } catch (error) {
      fault.value = error as CombinedError
      return null
    } finally {
      count.value = null
    }
  }

  return { readCodes, count, fault }
}
