/** The threshold for low stock. */
const PLENTY = 6

export interface Stock {
  stockQuantity: number
  stockPolicy: 'TRACKED' | 'UNTRACKED' | 'BACKORDER'
}

/** The stock level that shoppers see. Only tracked stock can run low or out. */
export function stockLevel({ stockQuantity, stockPolicy }: Stock, wanted = 1): 'plenty' | 'low' | 'out' | 'backorder' {
  if (stockPolicy === 'UNTRACKED') return 'plenty'
  if (stockPolicy === 'BACKORDER') return stockQuantity < wanted ? 'backorder' : 'plenty'
  if (stockQuantity <= 0) return 'out'
  return stockQuantity < PLENTY ? 'low' : 'plenty'
}
