/** The `ProductFilter` for the list's URL parameters. Unknown values filter nothing. */
export const filterOf = ({ q, category, stock, status }: Record<'q' | 'category' | 'stock' | 'status', string>) => ({
  grouped: true,
  includeDrafts: true,
  includeUnlisted: true,
  q: q || null,
  categoryId: category || null,
  draft: ['active', 'draft'].includes(status) ? status === 'draft' : null,
  inStock: ['in', 'out'].includes(stock) ? stock === 'in' : null,
  lowStock: stock === 'low' || null,
})
