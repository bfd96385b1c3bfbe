import type { Variant } from './useSelection'

/** For tests: a simple product with 5 units in stock. */
export const variant = (id: string, amount = '10.00', currencyCode = 'EUR'): Variant => ({
  id,
  groupId: id,
  name: id,
  sku: id,
  version: 1,
  price: { amount, currencyCode },
  compareAtPrice: null,
  stockQuantity: 5,
  backorderedQuantity: 0,
  stockPolicy: 'TRACKED',
})
