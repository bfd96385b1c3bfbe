import { lineName } from '@/orders/lineName'
import type { BundlePart, Named } from '@/orders/lineName'
import { readInteger } from '../parts/forms/numbers'

/** An order line of which up to `max` units can be chosen. */
export interface Line {
  itemId: string
  name: string
  max: number
  initial: number
  components?: readonly BundlePart[]
}

/** The quantities that were typed, by item id. A line without an entry has its initial quantity. */
export type Typed = Readonly<Record<string, string>>

/** The items that have units to choose from. All units are chosen at first, unless `initial` is given. */
export function linesOf<Item extends Named & Pick<Line, 'components'> & { id: string }>(
  items: readonly Item[],
  max: (item: Item) => number,
  initial: (item: Item) => number = max,
): Line[] {
  const open = items.filter((item) => max(item) > 0)
  return open.map((item) => ({ itemId: item.id, name: lineName(item, items, open), max: max(item), initial: initial(item), components: item.components }))
}

/** A line's quantity, or null if it is invalid. An empty field means 0. */
export const quantityOf = (line: Line, typed: Typed) => readInteger((typed[line.itemId] ?? String(line.initial)) || '0', 0, line.max)

/** The chosen units as the API takes them, or null while a quantity is invalid. */
export function chosenItems(lines: readonly Line[], typed: Typed) {
  if (lines.some((line) => quantityOf(line, typed) === null)) return null
  return lines.map((line) => ({ itemId: line.itemId, quantity: quantityOf(line, typed) ?? 0 })).filter(({ quantity }) => quantity > 0)
}

export const isEverything = (lines: readonly Line[], typed: Typed) => lines.every((line) => quantityOf(line, typed) === line.max)

export const unitCount = (lines: readonly Line[]) => lines.reduce((sum, { max }) => sum + max, 0)
