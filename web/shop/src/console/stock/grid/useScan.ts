import { useReading } from '../../parts/data/useReading'
import { whyUncounted, withCode } from '../count'
import { GridBySkuQuery, GridQuery } from '../documents'
import { unitsIn } from './cells'
import type { Row } from './cells'
import type { Edits } from './useEdits'

/** Returns a function that adds one unit of the variant with a barcode or SKU to the count, or says why it cannot. */
export function useScan(edits: Edits) {
  const read = useReading()
  const known = new Map<string, Row>()

  async function find(code: string) {
    // The quotes keep a hyphen or the word "or" from being read as an operator.
    const q = `"${code.replaceAll('"', ' ')}"`
    const [bySku, byText] = await Promise.all([read(GridBySkuQuery, { skus: [code] }), read(GridQuery, { filter: { q, includeDrafts: true } })])
    return withCode([...bySku.productsBySku.flatMap((variant) => variant ?? []), ...byText.products.edges.map(({ node }) => node)], code)
  }

  return async (code: string, locationId: string) => {
    // A variant without a count is read again, because its count starts from the current stock.
    const earlier = known.get(code)
    const found = earlier && edits.editOf(earlier, locationId) ? [earlier] : await find(code).catch(() => null)
    const variant = found?.[0]
    if (!variant) return { outcome: found ? 'unknown' : 'failed' }
    const problem = found.length > 1 ? 'ambiguous' : whyUncounted(variant)
    if (problem) return { outcome: problem, name: found.map(({ name }) => name).join(', ') }
    known.set(code, variant)
    const counted = (unitsIn(edits.editOf(variant, locationId)?.text ?? '') ?? 0) + 1
    edits.enter(variant, locationId, String(counted))
    return { outcome: 'counted', name: variant.name, counted }
  }
}
