import { expect, it } from 'vitest'
import { setShop } from '@/shop/useShop'
import { stockLevel } from './stockLevel'
import type { Stock } from './stockLevel'

it.each<[Partial<Stock>, string]>([
  [{ availability: 'SOLD_OUT' }, 'out'],
  [{ availability: 'BACKORDER', stockPolicy: 'BACKORDER' }, 'backorder'],
  [{}, 'plenty'],
  [{ stockQuantity: 3 }, 'low'],
  [{ lowStockThreshold: 4 }, 'low'],
  [{ stockQuantity: 1, lowStockThreshold: 0 }, 'plenty'],
  [{ stockQuantity: 0, stockPolicy: 'UNTRACKED' }, 'plenty'],
])('4 units under a shop’s threshold of 3, with %j, show as %s', (changes, level) => {
  setShop({ lowStockThreshold: 3 })
  expect(stockLevel({ availability: 'IN_STOCK', stockQuantity: 4, stockPolicy: 'TRACKED', lowStockThreshold: null, ...changes })).toBe(level)
})
