import { remaining, sumOf } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import type { ShopEvent } from './providers'
import { cartLines, orderOf } from './queries'
import { report } from './tags'

export { connect } from './queries'
export { follow, loadConsent } from './tags'

interface Line {
  name: string
  quantity: number
  unitPrice: Money
  product: { id: string; sku: string } | null
}

/** The id that the product feed has, so that adverts find the product. */
const feedId = (sku: string | null | undefined, id = '') => (sku && /^[!-~]{1,50}$/.test(sku) ? sku : id)

function reportLines(name: ShopEvent['name'], lines: readonly Line[]) {
  const items = lines.map(({ product, quantity, ...line }) => ({
    item_id: feedId(product?.sku, product?.id),
    item_name: line.name,
    price: Number(line.unitPrice.amount),
    quantity,
  }))
  const value = Number(items.reduce((sum, { price, quantity }) => sum + price * quantity, 0).toFixed(3))
  if (lines[0]) report({ name, currency: lines[0].unitPrice.currencyCode, value, items })
}

export const viewed = (product: { id: string; sku: string; name: string; price: Money }) =>
  reportLines('view_item', [{ product, name: product.name, unitPrice: product.price, quantity: 1 }])

export async function added(cartId: string, { productId, quantity }: { productId: string; quantity: number }) {
  const line = (await cartLines(cartId)).filter(({ product }) => product?.id === productId).at(-1)
  if (line) reportLines('add_to_cart', [{ ...line, quantity }])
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
  report({
    name: 'purchase',
    transaction_id: order.number,
    currency: order.subtotal.currencyCode,
    value: Number(order.subtotal.amount),
    shipping: Number(order.shippingTotal.amount),
    tax: Number(sumOf([order.taxTotal.amount, order.includedTax.amount])),
    items: order.items.map(({ sku, productId, name, quantity, lineTotal, discount }) => ({
      item_id: feedId(sku, productId),
      item_name: name,
      price: Number(remaining(lineTotal.amount, discount.amount)) / quantity,
      quantity,
    })),
  })
}
