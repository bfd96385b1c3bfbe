import { computed, reactive, ref } from 'vue'
import { useReading } from '../../parts/data/useReading'
import { GridBySkuQuery } from '../documents'
import { isField, isNoChange, isReduction, savedText, valueOf } from './cells'
import type { Edit, Row } from './cells'
import { useRequests } from './useRequests'

const BATCH = 100
const batches = <Item>(items: Item[]) => Array.from({ length: Math.ceil(items.length / BATCH) }, (_, n) => items.slice(n * BATCH, (n + 1) * BATCH))

function byVariant(edits: Edit[]) {
  const groups = new Map<string, { variant: Row; edits: Edit[] }>()
  for (const edit of edits) groups.set(edit.variant.id, { variant: edit.variant, edits: [...(groups.get(edit.variant.id)?.edits ?? []), edit] })
  return [...groups.values()]
}

export type Edits = ReturnType<typeof useEdits>

/** The unsaved cells of a grid. They do not depend on its page, filters or columns. */
export function useEdits() {
  const read = useReading()
  const byCell = reactive(new Map<string, Edit>())
  const all = computed(() => [...byCell.values()])
  const editOf = (variant: Row, key: string) => byCell.get(`${variant.id} ${key}`)
  const remove = ({ variant, key }: Edit) => byCell.delete(`${variant.id} ${key}`)
  const textAt = (variant: Row, key: string) => editOf(variant, key)?.text ?? savedText(variant, key)
  const pending = ref(false)
  const { saveFields, saveCounts, reset, fault, userErrors, shortages } = useRequests(remove)

  function enter(variant: Row, key: string, text: string) {
    const edit = editOf(variant, key) ?? { variant, key, seen: savedText(variant, key) }
    byCell.set(`${variant.id} ${key}`, { ...edit, text, error: undefined })
  }

  /** Ends the input into a cell. */
  function settle(variant: Row, key: string) {
    const edit = editOf(variant, key)
    if (edit && isNoChange(edit)) remove(edit)
  }

  const isOnSale = (variant: Row) => isReduction(variant, textAt(variant, 'price'), textAt(variant, 'compareAtPrice'))

  /** Why an edit cannot be saved: a key of `consoleStock.problems`. */
  function problemOf(edit: Edit) {
    if (edit.conflict === 'gone') return 'gone'
    if (valueOf(edit) === undefined) return isField(edit.key) ? edit.key : 'count'
    return edit.key === 'compareAtPrice' && !isOnSale(edit.variant) ? 'notHigher' : undefined
  }

  /** Reads the variants again, and marks the fields that someone else has changed. If that fails, the old versions guard the save. */
  async function refresh() {
    for (const batch of batches(byVariant(all.value))) {
      const found = await read(GridBySkuQuery, { skus: batch.map(({ variant }) => variant.sku) }).catch(() => null)
      for (const [index, now] of found?.productsBySku.entries() ?? []) {
        for (const edit of batch[index]?.edits.flatMap(({ variant, key }) => editOf(variant, key) ?? []) ?? []) {
          if (now?.id === edit.variant.id) edit.variant = now
          if (!isField(edit.key)) continue
          if (now?.id !== edit.variant.id) edit.conflict = 'gone'
          else if (savedText(now, edit.key) !== edit.seen) Object.assign(edit, { seen: savedText(now, edit.key), conflict: 'changed' })
          settle(edit.variant, edit.key)
        }
      }
    }
  }

  /** Returns whether everything was saved. Refused edits stay, and a failed request ends the save. */
  async function save(reason: string) {
    if (pending.value || all.value.some(problemOf)) return false
    pending.value = true
    userErrors.value = []
    reset()
    try {
      for (const batch of batches(byVariant(all.value.filter(({ key }) => isField(key))))) if (!(await saveFields(batch))) return false
      for (const batch of batches(all.value.filter(({ key }) => !isField(key)))) if (!(await saveCounts(batch, reason))) return false
      await refresh()
      return byCell.size === 0
    } finally {
      pending.value = false
    }
  }

  const discard = () => byCell.clear()
  return { all, editOf, textAt, enter, settle, remove, discard, isOnSale, problemOf, refresh, save, shortages, pending, userErrors, fault }
}
