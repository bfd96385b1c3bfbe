import type { ProductSummary } from './useCatalog'

/** Whether a product's variants have different prices. */
export const hasPriceRange = ({ group }: ProductSummary) => group?.minPrice.amount !== group?.maxPrice.amount
