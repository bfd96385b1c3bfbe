import { reactive, shallowRef } from 'vue'
import type { UserError } from '@/graphql/errors'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { combined } from '../../parts/data/progress'
import { UpdateBySkuMutation } from '../../products/bulk/documents'
import { CountStockMutation } from '../documents'
import type { ShortOrderFields } from '../documents'
import { savedText, unitsIn, valueOf } from './cells'
import type { Edit, Row } from './cells'

/** Saves one batch of a grid's edits, and returns whether it got a response. A saved edit is removed, and a refused one gets its error. */
export function useRequests(remove: (edit: Edit) => void) {
  const [updating, counting] = [useAction(UpdateBySkuMutation), useAction(CountStockMutation)]
  const { fault, reset } = combined(updating, counting)
  /** The errors of a whole request. Those of single cells are at their edits. */
  const userErrors = shallowRef<readonly UserError[]>([])
  /** The counted variants that orders lack units of, by id. */
  const shortages = reactive(new Map<string, { name: string; orders: ResultOf<typeof ShortOrderFields>[] }>())

  async function saveFields(batch: { variant: Row; edits: Edit[] }[]) {
    const items = batch.map(({ variant, edits }) => ({
      ...Object.fromEntries(edits.map((edit) => [edit.key, valueOf(edit)])),
      sku: variant.sku,
      expectedVersion: Math.min(...edits.map((edit) => edit.variant.version)),
    }))
    const results = (await updating.run({ items }))?.results
    userErrors.value = updating.userErrors.value
    for (const [index, { userErrors: [error] }] of results?.entries() ?? []) {
      const edits = batch[index]?.edits ?? []
      const named = edits.filter(({ key }) => error?.field?.includes(key))
      if (error) for (const edit of named.length > 0 ? named : edits) edit.error = error
      else edits.forEach(remove)
    }
    return Boolean(results)
  }

  async function saveCounts(batch: Edit[], reason: string) {
    const items = batch.map(({ variant, key, text, seen }) => ({ productId: variant.id, locationId: key, onHand: unitsIn(text) ?? 0, expectedOnHand: Number(seen) }))
    await counting.run({ items, reason: reason.trim() || null })
    const results = counting.payload.value?.results
    if (!results) userErrors.value = counting.userErrors.value
    for (const [index, edit] of batch.entries()) {
      const result = results?.[index]
      if (!result) return false
      const { stock, userErrors: [error] } = result
      if (stock?.shortOrders.length && !error) shortages.set(edit.variant.id, { name: edit.variant.name, orders: stock.shortOrders })
      else shortages.delete(edit.variant.id)
      // The outdated figure must not be saved with one more click, nor be added to by further scans.
      if (error?.code === 'STOCK_CHANGED') Object.assign(edit, { text: '', seen: savedText({ ...edit.variant, stock }, edit.key) })
      if (error) edit.error = error
      else remove(edit)
    }
    return true
  }

  return { saveFields, saveCounts, reset, fault, userErrors, shortages }
}
