import { computed, reactive, ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { countedOf, levelAt, whyUncounted, withCode } from './count'
import type { Entry, Variant } from './count'
import { CountStockMutation, StockBySkuQuery, StockListQuery } from './documents'
import type { ShortOrderFields } from './documents'

const BATCH = 100

export type Count = ReturnType<typeof useCount>

/** A count in progress. Its entries do not depend on the list's page, search or location. */
export function useCount() {
  const read = useReading()
  const { run, payload, userErrors, fault } = useAction(CountStockMutation)
  const byKey = reactive(new Map<string, Entry>())
  const entries = computed(() => [...byKey.values()])
  const entryOf = (variant: Variant, locationId: string) => byKey.get(`${variant.id} ${locationId}`)
  const remove = ({ variant, locationId }: Entry) => byKey.delete(`${variant.id} ${locationId}`)
  const pending = ref(false)
  /** The saved variants that orders lack units of, by id. */
  const shortages = reactive(new Map<string, { name: string; orders: ResultOf<typeof ShortOrderFields>[] }>())
  const hasResults = ref(false)

  function enter(variant: Variant, locationId: string, text: string) {
    const seen = entryOf(variant, locationId)?.seen ?? levelAt(variant, locationId).onHand
    byKey.set(`${variant.id} ${locationId}`, { variant, locationId, seen, text })
  }

  /** Sales go on during a count, so the review reads the stock again. If that fails, it shows the earlier figures. */
  async function refresh() {
    const skus = [...new Set(entries.value.map(({ variant }) => variant.sku))]
    for (let start = 0; start < skus.length; start += BATCH) {
      const result = await read(StockBySkuQuery, { skus: skus.slice(start, start + BATCH) }).catch(() => null)
      for (const entry of entries.value) entry.variant = result?.productsBySku.find((now) => now?.id === entry.variant.id) ?? entry.variant
    }
  }

  async function saveBatch(batch: Entry[], reason: string) {
    const items = batch.map((entry) => ({ productId: entry.variant.id, locationId: entry.locationId, onHand: countedOf(entry) ?? 0, expectedOnHand: entry.seen }))
    await run({ items, reason: reason.trim() || null })
    const results = payload.value?.results ?? []
    hasResults.value = results.length > 0
    for (const [index, entry] of batch.entries()) {
      const result = results[index]
      if (!result) return false
      const { stock, userErrors: [error] } = result
      if (stock?.shortOrders.length && !error) shortages.set(entry.variant.id, { name: entry.variant.name, orders: stock.shortOrders })
      else shortages.delete(entry.variant.id)
      // The outdated figure must not be saved with one more click, nor be added to by further scans.
      if (error?.code === 'STOCK_CHANGED') entry.text = ''
      if (error) Object.assign(entry, { error, variant: { ...entry.variant, stock }, seen: levelAt({ stock }, entry.locationId).onHand })
      else remove(entry)
    }
    return userErrors.value.length === 0
  }

  /** Returns whether everything was saved. It stops after a batch with a failure, whose failed entries stay. */
  async function save(reason: string) {
    if (pending.value || entries.value.some((entry) => countedOf(entry) === null)) return false
    pending.value = true
    try {
      while (byKey.size > 0) if (!(await saveBatch(entries.value.slice(0, BATCH), reason))) return false
      return true
    } finally {
      pending.value = false
    }
  }

  /** Errors of single entries are shown at those entries. */
  const errors = computed(() => (hasResults.value ? [] : userErrors.value))
  return { entries, entryOf, enter, remove, discard: () => byKey.clear(), refresh, save, shortages, pending, errors, fault }
}

/** Returns a function that adds one unit of the variant with a barcode or SKU to the count, or says why it cannot. */
export function useScan(count: Count) {
  const read = useReading()
  const known = new Map<string, Variant>()

  async function find(code: string) {
    // The quotes keep a hyphen or the word "or" from being read as an operator.
    const q = `"${code.replaceAll('"', ' ')}"`
    const [bySku, byText] = await Promise.all([
      read(StockBySkuQuery, { skus: [code] }),
      read(StockListQuery, { first: 50, filter: { q, includeDrafts: true } }),
    ])
    return withCode([...bySku.productsBySku.flatMap((variant) => variant ?? []), ...byText.products.edges.map(({ node }) => node)], code)
  }

  return async (code: string, locationId: string) => {
    // A variant without an entry is read again, because its entry starts from the current stock.
    const earlier = known.get(code)
    const found = earlier && count.entryOf(earlier, locationId) ? [earlier] : await find(code).catch(() => null)
    const variant = found?.[0]
    if (!variant) return { outcome: found ? 'unknown' : 'failed' }
    const problem = found.length > 1 ? 'ambiguous' : whyUncounted(variant)
    if (problem) return { outcome: problem, name: found.map(({ name }) => name).join(', ') }
    known.set(code, variant)
    const entry = count.entryOf(variant, locationId)
    const counted = ((entry && countedOf(entry)) ?? 0) + 1
    count.enter(entry?.variant ?? variant, locationId, String(counted))
    return { outcome: 'counted', name: variant.name, counted }
  }
}
