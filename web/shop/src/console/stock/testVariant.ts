import type { Row } from './grid/cells'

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
export const variant = (id: string, fields: Partial<Row> = {}): Row => ({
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
  version: 1,
  price: { amount: '10.00', currencyCode: 'EUR' },
  compareAtPrice: null,
  cost: null,
  weightGrams: null,
  tariffCode: null,
  originCountry: null,
  stock: stockOf(13),
  ...fields,
})
