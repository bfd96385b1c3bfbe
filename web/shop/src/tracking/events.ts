// Prices and values are without tax, as Google defines them, whether or not the shop's prices include it.
import { feedId } from '@/catalog/feedId'
import { digitsOf, remaining, sumOf } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import type { ShopEvent } from './providers'
import { cartLines, includedTax, orderOf } from './queries'
import { report } from './tags'

export { connect } from './queries'
export { follow, loadConsent } from './tags'

interface Line {
  name: string
  quantity: number
  unitPrice: Money
  product: { id: string; sku: string; group: { id?: string } | null } | null
}

async function itemOf({ product, name, unitPrice: { amount }, quantity }: Line) {
  const net = Number(amount) / (1 + (await includedTax(product?.id, product?.group?.id)) / 100)
  return { item_id: feedId(product?.sku, product?.id), item_name: name, price: Number(net.toFixed(digitsOf(amount))), quantity }
}

async function reportLines(name: ShopEvent['name'], lines: readonly Line[]) {
  const items = await Promise.all(lines.map(itemOf))
  const value = Number(items.reduce((sum, { price, quantity }) => sum + price * quantity, 0).toFixed(3))
  if (lines[0]) report({ name, currency: lines[0].unitPrice.currencyCode, value, items })
}

export const viewed = (product: { id: string; sku: string; name: string; price: Money }, groupId?: string) =>
  reportLines('view_item', [{ product: { ...product, group: { id: groupId } }, name: product.name, unitPrice: product.price, quantity: 1 }])

export async function added(cartId: string, { productId, quantity }: { productId: string; quantity: number }) {
  const line = (await cartLines(cartId)).filter(({ product }) => product?.id === productId).at(-1)
  if (line) await reportLines('add_to_cart', [{ ...line, quantity }])
}

export const reached = async (step: 'begin_checkout' | 'add_payment_info', cartId: string) => reportLines(step, await cartLines(cartId))

const PLACED_KEY = 'prost.purchase'

/** Only the browser that placed an order reports it, so old orders and other devices count nothing. */
export const placed = (orderId: string) => localStorage.setItem(PLACED_KEY, orderId)

/** Reports an order that has succeeded, once. */
export async function purchased(orderId: string) {
  const order = localStorage.getItem(PLACED_KEY) === orderId && (await orderOf(orderId))
  // Another tab may have been faster.
  if (!order || !localStorage.getItem(PLACED_KEY)) return
  localStorage.removeItem(PLACED_KEY)
  const lines = order.items.map((item) => ({ ...item, net: remaining(item.total.amount, item.tax.amount) }))
  const value = sumOf(lines.map(({ net }) => net))
  const tax = sumOf([order.taxTotal.amount, order.includedTax.amount])
  report({
    name: 'purchase',
    transaction_id: order.number,
    currency: order.total.currencyCode,
    value: Number(value),
    shipping: Number(remaining(order.total.amount, sumOf([value, tax]))),
    tax: Number(tax),
    items: lines.map(({ sku, productId, name, quantity, net }) => ({
      item_id: feedId(sku, productId),
      item_name: name,
      price: Number(net) / quantity,
      quantity,
    })),
  })
}
