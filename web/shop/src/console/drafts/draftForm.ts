import type { ResultOf } from '@/graphql/tada'
import { digitsOf, fromMinor, isZero, toMinor } from '@/ui/money'
import { readInteger, readMoney, readPercent, typedIn } from '../parts/forms/numbers'
import { isBlank } from '../parts/forms/problems'
import type { Problem } from '../parts/forms/problems'
import type { DraftFields, DraftProductFields } from './documents'

export type Draft = ResultOf<typeof DraftFields>
export type DraftProduct = ResultOf<typeof DraftProductFields>

export interface Line {
  /** Names the line's fields in the form. */
  key: number
  /** Null for a custom line. */
  productId: string | null
  /** Also null once the product is deleted. */
  product: DraftProduct | null
  name: string
  quantity: string
  /** A product has its catalogue price while this is blank. */
  price: string
  taxClass: string
  requiresShipping: boolean
}

const MAX_QUANTITY = 999

/** A draft's fields as typed, except its addresses. */
export function formOf(draft: Draft | null, locale: string) {
  const discount = draft?.prices.discounts[0]
  const lines = (draft?.items ?? []).map((item, key): Line => ({
    key,
    productId: item.productId,
    product: item.product,
    name: item.name,
    quantity: String(item.quantity),
    price: item.manualPrice ? typedIn(locale, item.unitPrice.amount) : '',
    taxClass: item.taxClass ?? '',
    requiresShipping: item.requiresShipping ?? true,
  }))
  return {
    lines,
    email: draft?.email ?? '',
    language: draft?.language ?? '',
    discount: typedIn(locale, discount?.percent ?? discount?.amount.amount),
    discountKind: discount && !discount.percent ? 'amount' : 'percent',
    discountName: discount?.name ?? '',
    shippingMethodId: draft?.shippingMethodId ?? '',
    shippingPrice: typedIn(locale, draft?.shippingPrice?.amount),
  }
}

export type DraftForm = ReturnType<typeof formOf>

const quantityOf = (line: Line) => readInteger(line.quantity, 1, MAX_QUANTITY)

/** Adds a unit of a product, or a custom line for null. */
export function withLine(lines: readonly Line[], product: DraftProduct | null): Line[] {
  const listed = lines.find(({ productId }) => productId === product?.id)
  if (listed) return lines.map((line) => (line === listed ? { ...line, product, quantity: String((quantityOf(line) ?? 0) + 1) } : line))
  const key = (lines.at(-1)?.key ?? -1) + 1
  const blank = { quantity: '1', price: '', taxClass: '', requiresShipping: true }
  return [...lines, { key, productId: product?.id ?? null, product, name: product?.name ?? '', ...blank }]
}

/** Whether an order with this line would fail for lack of stock. */
export const isShort = ({ product, quantity }: { product: DraftProduct | null; quantity: string | number }) =>
  product?.stockPolicy === 'TRACKED' && product.stockQuantity < Number(quantity)

export function lineTotal(line: Line, currency: string, listPrice = line.product?.price) {
  const price = isBlank(line.price) ? listPrice : readMoney(line.price, currency)
  const quantity = quantityOf(line)
  if (!price || !quantity) return null
  const digits = digitsOf(price.amount)
  return { amount: fromMinor((toMinor(price.amount, digits) ?? 0n) * BigInt(quantity), digits), currencyCode: price.currencyCode }
}

function discountOf({ discount, discountKind, discountName }: DraftForm, currency: string) {
  const value = discountKind === 'percent' ? { percent: readPercent(discount) } : { amount: readMoney(discount, currency) }
  return (value.percent ?? value.amount) && !isZero(discount) ? { ...value, name: discountName.trim() || null } : null
}

/** The problems that keep a draft from being priced. */
export function problemsOf(form: DraftForm, currency: string): Problem[] {
  const priceProblem = (name: string, text: string) => !readMoney(text, currency) && { name, problem: 'price' }
  return [
    form.lines.length === 0 && { name: 'items', problem: 'items' },
    ...form.lines.flatMap((line) => [
      isBlank(line.name) && { name: `name-${line.key}`, problem: 'name' },
      !quantityOf(line) && { name: `quantity-${line.key}`, problem: 'quantity', min: 1, max: MAX_QUANTITY },
      (!line.productId || !isBlank(line.price)) && priceProblem(`price-${line.key}`, line.price),
    ]),
    !isBlank(form.discount) && !discountOf(form, currency) && { name: 'discount', problem: form.discountKind },
    !isBlank(form.shippingPrice) && priceProblem('shippingPrice', form.shippingPrice),
  ].filter((problem) => problem !== false)
}

/** The input for a form without problems. */
export const termsOf = (form: DraftForm, currency: string) => ({
  items: form.lines.map(({ productId, name, quantity, price, taxClass, requiresShipping }) => ({
    ...(productId ? { productId } : { name: name.trim(), taxClass: taxClass || null, requiresShipping }),
    quantity: Number(quantity),
    unitPrice: readMoney(price, currency),
  })),
  discount: discountOf(form, currency),
  shippingMethodId: form.shippingMethodId || null,
  shippingPrice: readMoney(form.shippingPrice, currency),
})

/** The text of each field by its name, as `FieldForm` takes it. */
export function stateOf({ lines, ...fields }: DraftForm): Record<string, string> {
  const ofLines = lines.flatMap((line) => (['name', 'quantity', 'price'] as const).map((field) => [`${field}-${line.key}`, line[field]]))
  return { ...fields, items: String(lines.length), ...Object.fromEntries(ofLines) }
}

export function statusOf({ orderId, orderStatus }: Pick<Draft, 'orderId' | 'orderStatus'>) {
  if (!orderId) return 'open'
  return orderStatus === 'COMPENSATED' ? 'failed' : 'completed'
}
