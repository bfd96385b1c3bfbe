/** Carts, orders and links from earlier releases name a product by the id of a variant instead of by its slug. */
export const isId = (slug: string) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(slug)

/** The page of a variant's product, with that variant chosen if there are others. */
export function variantLink(id: string, group: { slug: string; variantCount: number } | null) {
  return { name: 'product', params: { slug: group?.slug ?? id }, query: group && group.variantCount > 1 ? { variant: id } : {} }
}

/** A card leads to the variant that it shows, unless that one is sold out. */
export function cardLink({ id, inStock, group }: { id: string; inStock: boolean; group: Parameters<typeof variantLink>[1] }) {
  return { ...variantLink(id, group), ...(!inStock && { query: {} }) }
}

/** The variant that the URL names; without one, the first that is in stock. */
export function chosenVariant<Variant extends { id: string; inStock: boolean }>(variants: readonly Variant[], id: unknown) {
  return variants.find((variant) => variant.id === id) ?? variants.find((variant) => variant.inStock) ?? variants[0]
}
