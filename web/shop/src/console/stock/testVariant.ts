import type { Variant } from './count'

/** For tests: the stock at the location `main`, of which four units are sold. */
export const stockOf = (onHand: number) => ({
  onHand,
  committed: 4,
  available: onHand - 4,
  incoming: 0,
  complete: true,
  levels: [{ locationId: 'main', onHand, incoming: 0 }],
})

/** For tests: a tracked variant with 13 units on hand. */
export const variant = (id: string, fields: Partial<Variant> = {}): Variant => ({
  id,
  name: id,
  sku: id.toUpperCase(),
  barcode: null,
  imageUrl: null,
  draft: false,
  stockPolicy: 'TRACKED',
  stockQuantity: 9,
  inStock: true,
  lowStockThreshold: null,
  components: [],
  stock: stockOf(13),
  ...fields,
})
