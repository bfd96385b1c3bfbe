import type { CombinedError } from '@urql/core'
import { useQuery } from '@urql/vue'
import { computed, ref, shallowReactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { GroupVariantsQuery, UpdateBySkuMutation } from './bulk/documents'
import { cellsOf, changedColumns, rebased, rowOf, rowProblem, toSkuUpdate } from './bulk/grid'
import type { Column, Row } from './bulk/grid'
import type { Variant } from './bulk/useSelection'
import type { FormPart } from './useFormParts'

export type Cells = ReturnType<typeof useVariantCells>

/**
 * The price and stock cells of a product's variants, at one location. An edited row keeps the values that staff saw, and is
 * saved only if those still apply. `policy` is a stock policy that will be saved before the cells.
 */
export function useVariantCells(groupId: string | undefined, policy: () => Variant['stockPolicy'] | undefined) {
  const { t } = useI18n()
  const read = useReading()
  const { run, userErrors, fault } = useAction(UpdateBySkuMutation)
  const variables = { id: groupId ?? '' }
  const { data, error, executeQuery } = useQuery({ query: GroupVariantsQuery, variables, pause: !groupId, requestPolicy: 'cache-and-network' })
  /** Empty for the default location. */
  const locationId = ref('')
  const edits = shallowReactive(new Map<string, Row>())

  function byId(variants: readonly Variant[] = []) {
    const located = (stock: Variant['stock']) => stock && { ...stock, levels: stock.levels.filter((level) => !locationId.value || level.locationId === locationId.value) }
    return new Map(variants.map((variant) => [variant.id, { ...variant, stock: located(variant.stock) }]))
  }
  const current = computed(() => byId(data.value?.productGroup?.variants))
  const reread = async () => byId((await read(GroupVariantsQuery, variables)).productGroup?.variants)

  function rowFor(id: string): Row | undefined {
    const [variant, typed] = [current.value.get(id), edits.get(id)]
    if (!variant) return undefined
    // A row that was typed back to its saved values follows the server again.
    const isKept = typed && (typed.error || changedColumns(typed).length > 0 || String(Object.values(cellsOf(typed.variant))) === String(Object.values(cellsOf(variant))))
    const row = isKept ? typed : rowOf(variant)
    return { ...row, variant: { ...row.variant, stockPolicy: policy() ?? row.variant.stockPolicy } }
  }
  const edited = computed(() => [...edits.keys()].flatMap((id) => rowFor(id) ?? []).filter((row) => row.error || changedColumns(row).length > 0))
  // A price that reaches the compare-at price ends the sale.
  const problemOf = (row: Row) => changedColumns(row).length > 0 && rowProblem({ ...row, cells: { ...row.cells, compareAtPrice: '' } })

  function edit(id: string, column: Column, text: string) {
    const row = rowFor(id)
    if (row) edits.set(id, { variant: row.variant, cells: { ...row.cells, [column]: text } })
  }

  /** The form's other changes raise the version, so it counts only if a replaced price has changed. */
  function itemOf(row: Row, now: Variant) {
    const item = toSkuUpdate(rowProblem(row) ? { ...row, cells: { ...row.cells, compareAtPrice: '' } } : row)
    const isOutdated = item.price && JSON.stringify(now.price) !== JSON.stringify(row.variant.price)
    return { ...item, sku: now.sku, ...(!isOutdated && { expectedVersion: now.version }), ...('onHand' in item && { locationId: locationId.value || null }) }
  }

  async function save() {
    const [rows, typed, before] = [edited.value, new Map(edits), await reread()]
    // After a lost response, a row may be saved already.
    const sent = rows.flatMap((row) => {
      const now = before.get(row.variant.id)
      const missing = now ? changedColumns({ ...row, variant: now }) : []
      return now && changedColumns(row).some((column) => missing.includes(column)) ? { row, item: itemOf(row, now) } : []
    })
    const results = sent.length > 0 ? (await run({ items: sent.map(({ item }) => item), reason: t('consoleProducts.form.reason') }))?.results : []
    if (!results) return
    const after = await reread()
    for (const [id, row] of typed) {
      const [now, error] = [after.get(id), results[sent.findIndex((each) => each.row.variant.id === id)]?.userErrors[0]]
      if (edits.get(id) !== row) continue
      if (now && error) edits.set(id, { ...rebased(row, now), error })
      else edits.delete(id)
    }
  }

  const part: FormPart = {
    title: 'consoleProducts.grid.title',
    changeCount: () => edited.value.length,
    isInvalid: () => edited.value.some(problemOf),
    save: () => save().catch((cause: CombinedError) => (fault.value = cause)),
    discard() {
      edits.clear()
      ;[userErrors.value, fault.value] = [[], undefined]
    },
  }
  const reload = () => void executeQuery({ requestPolicy: 'network-only' })
  return { part, rowFor, edit, edited, problemOf, locationId, reload, error, userErrors, fault }
}
