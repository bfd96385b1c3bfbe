/** The highest quantity that counts as low stock. */
export const LOW_STOCK = 5

/** The `ProductFilter` for the list's URL parameters. Unknown values filter nothing. */
export const filterOf = ({ q, category, stock, status }: Record<'q' | 'category' | 'stock' | 'status', string>) => ({
  grouped: true,
  includeDrafts: true,
  q: q || null,
  categoryId: category || null,
  draft: ['active', 'draft'].includes(status) ? status === 'draft' : null,
  inStock: ['in', 'out'].includes(stock) ? stock === 'in' : null,
  maxStock: stock === 'low' ? LOW_STOCK : null,
})
