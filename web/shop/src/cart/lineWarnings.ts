import { allowedQuantity } from '@/ui/quantities'
import type { QuantityRule } from '@/ui/quantities'
import type { Money } from '@/ui/useFormat'
import { withSurcharges } from './surcharges'
import type { Cart, CartLine } from './useCart'

/** Changes since a line was added. These are warnings: only the checkout decides. */
export type LineWarning =
  | { kind: 'gone' }
  | { kind: 'soldOut' }
  | { kind: 'inputs' }
  | { kind: 'quantity'; rule: QuantityRule }
  | { kind: 'short'; available: number }
  | { kind: 'shared'; available: number }
  | { kind: 'price'; now: Money }

/** With price lists, the lines always have current prices, which a quantity tier can put below the product's. */
type Pricing = Pick<Cart, 'hasListPrices'> | null

/** The units of the line's variant on all lines, which share its stock. */
export function variantUnits(line: CartLine, lines: readonly CartLine[] = [line]): number {
  return lines.filter(({ product }) => product?.id === line.product?.id).reduce((sum, { quantity }) => sum + quantity, 0)
}

/** Whether some of the variant's units in the cart ship only when more stock arrives. */
export const isBackordered = (line: CartLine, lines: readonly CartLine[]) =>
  line.product?.availability === 'BACKORDER' || (line.product?.stockPolicy === 'BACKORDER' && line.product.stockQuantity < variantUnits(line, lines))

export function warningsOf(line: CartLine, cart?: Pick<Cart, 'hasListPrices' | 'items'> | null): LineWarning[] {
  const { product, unitPrice, quantity } = line
  // An admin receives drafts, but cannot buy them either.
  if (!product || product.draft) return [{ kind: 'gone' }]

  const warnings: LineWarning[] = line.inputsValid ? [] : [{ kind: 'inputs' }]
  const rule = product.quantityRule
  const available = product.stockPolicy === 'TRACKED' ? product.stockQuantity - (product.stockQuantity % (rule?.step ?? 1)) : Infinity
  const wanted = variantUnits(line, cart?.items)
  if (rule && allowedQuantity(wanted, rule) !== wanted) warnings.push({ kind: 'quantity', rule })
  if (!product.inStock) warnings.push({ kind: 'soldOut' })
  else if (available < wanted) warnings.push({ kind: wanted > quantity ? 'shared' : 'short', available })

  const price = withSurcharges(product.price, line.metadata)
  const isSamePrice = price.amount === unitPrice.amount && price.currencyCode === unitPrice.currencyCode
  if (!cart?.hasListPrices && !isSamePrice && !loweredPrice(line)) warnings.push({ kind: 'price', now: price })
  return warnings
}

/** The product's price if it has fallen. The order is charged this price, so it needs no consent. */
export function loweredPrice({ product, unitPrice, metadata }: CartLine, cart?: Pricing): Money | null {
  if (cart?.hasListPrices || !product || product.draft || product.price.currencyCode !== unitPrice.currencyCode) return null
  const price = withSurcharges(product.price, metadata)
  return Number(price.amount) < Number(unitPrice.amount) ? price : null
}
