/** From how many on a shopper need not hurry. */
const PLENTY = 6

export interface Stock {
  stockQuantity: number
  stockPolicy: 'TRACKED' | 'UNTRACKED' | 'BACKORDER'
}

/** How many there are, as a shopper thinks of it. Only tracked stock can run low or out. */
export function stockLevel({ stockQuantity, stockPolicy }: Stock, wanted = 1): 'plenty' | 'low' | 'out' | 'backorder' {
  if (stockPolicy === 'UNTRACKED') return 'plenty'
  if (stockPolicy === 'BACKORDER') return stockQuantity < wanted ? 'backorder' : 'plenty'
  if (stockQuantity <= 0) return 'out'
  return stockQuantity < PLENTY ? 'low' : 'plenty'
}
