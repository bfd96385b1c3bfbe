import { useShop } from '@/shop/useShop'

export interface Stock {
  availability: 'IN_STOCK' | 'BACKORDER' | 'SOLD_OUT'
  stockQuantity: number
  stockPolicy: 'TRACKED' | 'UNTRACKED' | 'BACKORDER'
  lowStockThreshold: number | null
}

/** The server's availability, with a hint if tracked stock is about to run out. */
export function stockLevel({ availability, stockQuantity, stockPolicy, lowStockThreshold }: Stock): 'plenty' | 'low' | 'out' | 'backorder' {
  if (availability !== 'IN_STOCK') return availability === 'SOLD_OUT' ? 'out' : 'backorder'
  return stockPolicy === 'TRACKED' && stockQuantity <= (lowStockThreshold ?? useShop().shop.value.lowStockThreshold) ? 'low' : 'plenty'
}
