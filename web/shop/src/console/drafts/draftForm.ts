import type { ResultOf } from '@/graphql/tada'
import { plainEntries } from '@/ui/metadata'
import type { MetadataItem } from '@/ui/metadata'
import { digitsOf, fromMinor, isZero, toMinor } from '@/ui/money'
import { changesOf, problemOf } from '../metadata/metadataForm'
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
  metadata: MetadataItem[]
}

const MAX_QUANTITY = 999

/** A draft's fields as typed, except its addresses. */
export function formOf(draft: Draft | null, locale: string) {
  const discount = draft?.discount
  const lines = (draft?.items ?? []).map((item, key): Line => ({
    key,
    productId: item.productId,
    product: item.product,
    name: item.name,
    quantity: String(item.quantity),
    price: typedIn(locale, item.manualUnitPrice?.amount),
    taxClass: item.taxClass ?? '',
    requiresShipping: item.requiresShipping ?? true,
    metadata: plainEntries(item.metadata),
  }))
  return {
    lines,
    email: draft?.email ?? '',
    /** Only set for a chosen customer without an email address. */
    customerId: draft?.customerId ?? '',
    vatId: draft?.vatId ?? '',
    currencyCode: draft?.currencyCode ?? '',
    note: draft?.note ?? '',
    /** The order's metadata by key, which holds its custom fields. */
    values: Object.fromEntries((draft?.metadata ?? []).map(({ key, value }) => [key, value])),
    discountCodes: [...(draft?.discountCodes ?? [])],
    automaticDiscounts: draft?.automaticDiscounts ?? true,
    language: draft?.language ?? '',
    discount: typedIn(locale, discount?.percent ?? discount?.amount?.amount),
    discountKind: discount && !discount.percent ? 'amount' : 'percent',
    discountName: discount?.name ?? '',
    shippingMethodId: draft?.shippingMethodId ?? '',
    shippingPrice: typedIn(locale, draft?.shippingPrice?.amount),
  }
}

export type DraftForm = ReturnType<typeof formOf>

const quantityOf = (line: Line) => readInteger(line.quantity, 1, MAX_QUANTITY)

/** Adds a unit of a product, or a custom line for null. A line with metadata takes no further units this way. */
export function withLine(lines: readonly Line[], product: DraftProduct | null): Line[] {
  const listed = lines.find(({ productId, metadata }) => productId === product?.id && metadata.length === 0)
  if (listed) return lines.map((line) => (line === listed ? { ...line, product, quantity: String((quantityOf(line) ?? 0) + 1) } : line))
  const key = (lines.at(-1)?.key ?? -1) + 1
  const blank = { quantity: '1', price: '', taxClass: '', requiresShipping: true, metadata: [] }
  return [...lines, { key, productId: product?.id ?? null, product, name: product?.name ?? '', ...blank }]
}

/** Whether an order with this line would fail for lack of stock. */
export const isShort = ({ product, quantity }: { product: DraftProduct | null; quantity: string | number }) =>
  product?.stockPolicy === 'TRACKED' && product.stockQuantity < Number(quantity)

/** The products whose lines together need more units than are in stock. */
export function shortProducts(lines: readonly Parameters<typeof isShort>[0][]) {
  const unitsOf = (id: string) => lines.reduce((sum, { product, quantity }) => sum + (product?.id === id ? Number(quantity) : 0), 0)
  return new Map(lines.flatMap(({ product }) => (product && isShort({ product, quantity: unitsOf(product.id) }) ? [[product.id, product] as const] : [])))
}

/** The server's unit price counts once it is known, because reverse charge may remove tax from a typed one. */
export function lineTotal(line: Line, currency: string, unitPrice?: DraftProduct['price']) {
  const price = unitPrice ?? (isBlank(line.price) ? line.product?.price : readMoney(line.price, currency))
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
    !isBlank(form.email) && !/\S@\S/.test(form.email) && { name: 'email', problem: 'email' },
    form.lines.some(({ metadata }) => problemOf(metadata)) && { name: 'items', problem: 'metadata' },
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
  email: form.email.trim() || null,
  customerId: (isBlank(form.email) && form.customerId) || null,
  items: form.lines.map(({ productId, name, quantity, price, taxClass, requiresShipping, metadata }) => ({
    ...(productId ? { productId } : { name: name.trim(), taxClass: taxClass || null, requiresShipping }),
    quantity: Number(quantity),
    unitPrice: readMoney(price, currency),
    metadata: changesOf([], metadata),
  })),
  discount: discountOf(form, currency),
  discountCodes: [...form.discountCodes],
  automaticDiscounts: form.automaticDiscounts,
  vatId: form.vatId.trim() || null,
  currencyCode: form.currencyCode || null,
  shippingMethodId: form.shippingMethodId || null,
  shippingPrice: readMoney(form.shippingPrice, currency),
})

/** The text of each field by its name, as `FieldForm` takes it. */
export function stateOf({ lines, discountCodes, automaticDiscounts, values, ...fields }: DraftForm): Record<string, string> {
  const ofLines = lines.flatMap((line) => (['name', 'quantity', 'price'] as const).map((field) => [`${field}-${line.key}`, line[field]]))
  const custom = Object.entries(values).map(([key, value]) => [`fields.${key}`, value])
  const discounts = { discountCodes: discountCodes.join(), automaticDiscounts: String(automaticDiscounts) }
  return { ...fields, ...discounts, items: JSON.stringify(lines.map(({ metadata }) => metadata)), ...Object.fromEntries([...ofLines, ...custom]) }
}

export function statusOf({ orderId, orderStatus }: Pick<Draft, 'orderId' | 'orderStatus'>) {
  if (!orderId) return 'open'
  return orderStatus === 'COMPENSATED' ? 'failed' : 'completed'
}
