import type { UserError } from '@/graphql/errors'
import { decimalOf, moneyOf } from '../productForm'
import type { Problem } from '../productForm'
import { amountProblem, minorIn } from './repricing'
import type { Variant } from './useSelection'

export const COLUMNS = ['price', 'compareAtPrice', 'stock'] as const
export type Column = (typeof COLUMNS)[number]

const MAX_STOCK = 1_000_000_000

/** A variant as it was read, its cells as they are typed, and why they were not saved. */
export interface Row {
  variant: Variant
  cells: Record<Column, string>
  error?: UserError
}

/** The units on hand at the default location. A bundle has none of its own. */
export const onHandOf = ({ stock }: Variant) => stock?.levels[0]?.onHand

export const cellsOf = (variant: Variant): Row['cells'] => ({
  price: variant.price.amount,
  compareAtPrice: variant.compareAtPrice?.amount ?? '',
  stock: String(onHandOf(variant) ?? ''),
})

export const rowOf = (variant: Variant): Row => ({ variant, cells: cellsOf(variant) })

export const isEditable = (variant: Variant, column: Column) => column !== 'stock' || (variant.stockPolicy !== 'UNTRACKED' && onHandOf(variant) !== undefined)

export const changedColumns = ({ variant, cells }: Row) =>
  COLUMNS.filter((column) => isEditable(variant, column) && decimalOf(cells[column]) !== decimalOf(cellsOf(variant)[column]))

/** The row's changes on top of the variant's current values. A count is dropped if the stock on hand has changed since. */
export function rebased(row: Row, current: Variant): Row {
  const kept = changedColumns(row).filter((column) => column !== 'stock' || onHandOf(current) === onHandOf(row.variant))
  return { variant: current, cells: { ...cellsOf(current), ...Object.fromEntries(kept.map((column) => [column, row.cells[column]])) } }
}

export function rowProblem(row: Row): Problem | false {
  const { price, compareAtPrice, stock } = row.cells
  const { currencyCode } = row.variant.price
  const isHigher = (minorIn(currencyCode, compareAtPrice) ?? 0n) > (minorIn(currencyCode, price) ?? 0n)
  const compareAtProblem = amountProblem('compareAtPrice', compareAtPrice, currencyCode) || (!isHigher && { name: 'compareAtPrice', problem: 'notHigher' })
  return (
    amountProblem('price', price, currencyCode) ||
    (compareAtPrice.trim() !== '' && compareAtProblem) ||
    (changedColumns(row).includes('stock') && !/^\d+$/.test(stock.trim()) && { name: 'stock', problem: 'wholeNumber' }) ||
    (Number(stock) > MAX_STOCK && { name: 'stock', problem: 'tooHigh', value: MAX_STOCK })
  )
}

/** Sends only the changed cells, on the condition that the version and any replaced stock are still those shown. */
export function toSkuUpdate(row: Row) {
  const { variant, cells } = row
  const changed = changedColumns(row)
  const money = (text: string) => (text.trim() ? moneyOf(text, variant.price.currencyCode) : null)
  return {
    sku: variant.sku,
    expectedVersion: variant.version,
    ...(changed.includes('price') && { price: money(cells.price) }),
    ...(changed.includes('compareAtPrice') && { compareAtPrice: money(cells.compareAtPrice) }),
    ...(changed.includes('stock') && { onHand: Number(cells.stock), expectedOnHand: onHandOf(variant) }),
  }
}
