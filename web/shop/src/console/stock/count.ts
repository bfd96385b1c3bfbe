import type { ResultOf } from '@/graphql/tada'
import { readInteger } from '../parts/forms/numbers'
import type { StockRowFields } from './documents'

export type Variant = ResultOf<typeof StockRowFields>

export const MAX_UNITS = 1_000_000_000
export const DATE_FIELD = { name: 'expectedOn', type: 'date', required: true, min: '2000-01-01', max: '2100-12-31' }

export const levelAt = ({ stock }: Pick<Variant, 'stock'>, locationId: string) =>
  stock?.levels.find((level) => level.locationId === locationId) ?? { onHand: 0, incoming: 0 }

/** Why a variant has no stock of its own to count, or null if it has. */
export const whyUncounted = ({ components, stockPolicy }: Variant) =>
  components.length > 0 ? 'bundle' : stockPolicy === 'UNTRACKED' ? 'untracked' : null

export const signed = (change: number) => (change > 0 ? `+${change}` : change < 0 ? `−${-change}` : '0')

/** Scanners and spreadsheets add and remove the leading zeros of a barcode. */
const withoutZeros = (code: string) => code.replace(/^0+(?=\d{6,14}$)/, '')

/** The variants that have this SKU or barcode, each once. */
export function withCode<Found extends Variant>(variants: readonly Found[], code: string): Found[] {
  const matches = variants.filter(({ sku, barcode }) => sku === code || (barcode && withoutZeros(barcode) === withoutZeros(code)))
  return [...new Map(matches.map((variant) => [variant.id, variant])).values()]
}

/** A variant in a transfer or an expected delivery, with its typed quantity. */
export interface Line {
  variant: Variant
  text: string
}

export const unitsOf = ({ text }: Line) => readInteger(text, 1, MAX_UNITS)

/** Null if there are no lines, or one is invalid. */
export function itemsOf(lines: readonly Line[]) {
  const items = lines.map((line) => ({ productId: line.variant.id, quantity: unitsOf(line) ?? 0 }))
  return items.length > 0 && items.every(({ quantity }) => quantity > 0) ? items : null
}
