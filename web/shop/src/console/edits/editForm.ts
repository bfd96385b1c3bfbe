import { lineName } from '@/orders/lineName'
import type { MetadataItem } from '@/ui/metadata'
import { isZero } from '@/ui/money'
import type { DraftProduct } from '../drafts/draftForm'
import { changesOf as metadataChanges, problemOf } from '../metadata/metadataForm'
import type { ConsoleItem } from '../orders/useOrders'
import { readInteger, readMoney } from '../parts/forms/numbers'
import type { ConsoleReturn } from '../returns/steps'

const MAX_QUANTITY = 999

/** A line of the order (`item`), or one to add (`product`). */
export interface Row {
  key: string
  name: string
  item?: ConsoleItem
  product?: DraftProduct
  /** The units before the edit: unshipped ones, or returned ones in an exchange. */
  before: number
  max: number
  /** The units after the edit, as typed. */
  typed: string
  /** The unit price of added units, as typed; empty for the computed one. */
  price: string
  metadata: MetadataItem[]
  /** The id of the line that this one is swapped for. */
  replaces?: string
}

/** The order's unshipped lines, or the received lines of the return that is exchanged. */
export function rowsOf(items: readonly ConsoleItem[], request?: ConsoleReturn): Row[] {
  return items.flatMap((item) => {
    const before = request ? request.items.find(({ itemId }) => itemId === item.id)?.receivedQuantity : item.unshippedQuantity
    if (!before) return []
    const max = item.product && !item.giftCard ? Math.max(before, MAX_QUANTITY) : before
    return { key: item.id, name: lineName(item, items), item, before, max, typed: String(before), price: '', metadata: [...item.metadata] }
  })
}

/** Null while it is invalid. */
export const quantityOf = (row: Row) => readInteger(row.typed, 0, row.max)

/** The units of a variant that an edit takes out of the order. New lines can use their stock. */
export const removedUnits = (rows: readonly Row[], productId?: string) =>
  rows.reduce((sum, row) => sum + (row.item?.product?.id === productId ? Math.max(0, row.before - (quantityOf(row) ?? row.before)) : 0), 0)

let nextKey = 0

/** A line to add. If it replaces one, it starts with that line's metadata. */
export function newRow(product: DraftProduct, quantity: number, old?: Row): Row {
  const metadata = old?.metadata.map(({ key, value }) => ({ key, value })) ?? []
  return { key: `new ${nextKey++}`, name: product.name, product, before: 0, max: MAX_QUANTITY, typed: String(quantity), price: '', metadata, replaces: old?.key }
}

/** Adds one unit. It puts a removed unit back if there is one, or else joins a new line that has no price or metadata. */
export function withUnit(rows: readonly Row[], product: DraftProduct): Row[] {
  const plain = rows.filter((row) => (row.product ?? row.item?.product)?.id === product.id && !row.price && row.metadata.length === 0)
  const target = plain.find((row) => (quantityOf(row) ?? 0) < row.before) ?? plain.find((row) => row.product)
  if (!target) return [...rows, newRow(product, 1)]
  return rows.map((row) => (row === target ? { ...row, typed: String((quantityOf(row) ?? 0) + 1) } : row))
}

/** Undefined for the computed price, and null while it is invalid. */
export const priceOf = (row: Row, currency: string) => (row.price.trim() ? readMoney(row.price, currency) : undefined)

/** The typed change in shipping, which may have a sign. Undefined for the proposed one, and null while it is invalid. */
export function shippingChangeOf(typed: string, currency: string) {
  const [, sign, digits = ''] = /^([+−-]?)(.*)$/.exec(typed.trim()) ?? []
  const money = typed.trim() ? readMoney(digits, currency) : undefined
  return money && sign && sign !== '+' && !isZero(money.amount) ? { ...money, amount: `-${money.amount}` } : money
}

/** The edit as the API takes it, or null if a row or the typed `shipping` is invalid, or nothing changes. */
export function changesOf(rows: readonly Row[], currency: string, shipping = '') {
  const shippingChange = shippingChangeOf(shipping, currency)
  if (shippingChange === null) return null
  const add = []
  const remove = []
  for (const row of rows) {
    const after = quantityOf(row)
    const unitPrice = priceOf(row, currency)
    if (after === null || unitPrice === null || problemOf(row.metadata)) return null
    if (row.item && after < row.before) remove.push({ itemId: row.item.id, quantity: row.before - after })
    const product = row.product ?? row.item?.product
    if (!product || after <= row.before) continue
    const metadata = metadataChanges([], row.metadata)
    const isPutBack = rows.some((old) => old.key === row.replaces && (quantityOf(old) ?? 0) >= old.before)
    add.push({
      productId: product.id,
      quantity: after - row.before,
      unitPrice,
      metadata: row.replaces || metadata.length > 0 ? metadata : undefined,
      replacesItemId: isPutBack ? undefined : row.replaces,
    })
  }
  return add.length + remove.length > 0 || (shippingChange && !isZero(shippingChange.amount)) ? { add, remove, shippingChange } : null
}
