/** The `ProductFilter` for the list's URL parameters. Unknown values filter nothing. `lowStock` is the shop's threshold. */
export const filterOf = ({ q, category, stock, status }: Record<'q' | 'category' | 'stock' | 'status', string>, lowStock: number) => ({
  grouped: true,
  includeDrafts: true,
  includeUnlisted: true,
  q: q || null,
  categoryId: category || null,
  draft: ['active', 'draft'].includes(status) ? status === 'draft' : null,
  inStock: ['in', 'out'].includes(stock) ? stock === 'in' : null,
  maxStock: stock === 'low' ? lowStock : null,
})
