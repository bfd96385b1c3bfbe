import type { CombinedError } from '@urql/core'
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import type { Attempt } from '@/graphql/useAction'
import { useReading } from '../../parts/data/useReading'
import { UpdateBySkuMutation, VariantsBySkuQuery } from './documents'
import { changedColumns, rebased, rowOf, toSkuUpdate } from './grid'
import type { Row } from './grid'
import { useSelection } from './useSelection'
import type { Filter, Variant } from './useSelection'

const PER_PAGE = 100

/** With `groupIds`, the filter is ignored and `after` is an offset. */
interface Source {
  groupIds: string[]
  filter: Filter
  after: string
}

/** One page of editable variants. Rows never follow the cache, because a save must state the stock that the user saw. */
export function useGrid(source: () => Source) {
  const read = useReading()
  const { variantPage, variantsOfGroup } = useSelection()
  const attempt = ref<Attempt | null>(null)
  const { run, userErrors, fault } = useAction(UpdateBySkuMutation, attempt)
  const rows = ref<Row[]>([])
  const next = ref<string | null>(null)
  const error = shallowRef<CombinedError>()
  const fetching = ref(false)
  const pending = ref(false)
  const edited = computed(() => rows.value.filter((row) => changedColumns(row).length > 0))

  async function readPage({ groupIds, filter, after }: Source) {
    if (groupIds.length === 0) {
      const { edges, pageInfo } = (await variantPage(filter, after || null)).products
      return { variants: edges.map(({ node }) => node), next: pageInfo.hasNextPage ? pageInfo.endCursor : null }
    }
    const end = (Number(after) || 0) + PER_PAGE
    const variants: Variant[] = []
    for (const id of new Set(groupIds)) if (variants.length <= end) variants.push(...(await variantsOfGroup(id)))
    return { variants: variants.slice(end - PER_PAGE, end), next: variants.length > end ? String(end) : null }
  }

  let latest = 0
  async function load() {
    const request = ++latest
    rows.value = []
    error.value = undefined
    fetching.value = true
    const page = await readPage(source()).catch((cause: CombinedError) => cause)
    if (request !== latest) return
    fetching.value = false
    if ('variants' in page) [rows.value, next.value] = [page.variants.map(rowOf), page.next]
    else error.value = page
  }
  watch(() => JSON.stringify(source()), load, { immediate: true })

  /** Returns the number of saved rows. A refused row keeps its input, and gets the error and the current values. */
  async function save(reason: string) {
    const sent = edited.value
    const items = sent.map(toSkuUpdate)
    pending.value = true
    const saving = run({ items, reason })
    const thisAttempt = attempt.value
    try {
      const results = (await saving)?.results
      if (!results) return 0
      const { productsBySku } = await read(VariantsBySkuQuery, { skus: items.map(({ sku }) => sku) })
      sent.forEach((row, index) => {
        const current = productsBySku.find((variant) => variant?.id === row.variant.id) ?? row.variant
        row.error = results[index]?.userErrors[0]
        Object.assign(row, row.error ? rebased(row, current) : rowOf(current))
      })
      return sent.filter((row) => !row.error).length
    } catch (cause) {
      // The rows still look unsaved, so the next save must replay this one.
      attempt.value = thisAttempt
      fault.value = cause as CombinedError
      return 0
    } finally {
      pending.value = false
    }
  }

  return { rows, edited, next, error, fetching, load, save, pending, userErrors, fault }
}
