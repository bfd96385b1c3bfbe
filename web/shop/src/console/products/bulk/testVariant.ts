import type { Variant } from './useSelection'

/** For tests: a simple product with 5 units on hand, of which 2 are sold. */
export const variant = (id: string, amount = '10.00', currencyCode = 'EUR'): Variant => ({
  id,
  groupId: id,
  name: id,
  sku: id,
  version: 1,
  price: { amount, currencyCode },
  compareAtPrice: null,
  stock: { committed: 2, available: 3, levels: [{ locationId: 'main', onHand: 5 }] },
  stockPolicy: 'TRACKED',
})
