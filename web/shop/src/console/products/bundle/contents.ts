import type { ResultOf } from '@/graphql/tada'
import type { ComponentFields } from './documents'

export const MAX_COMPONENTS = 30
export const MAX_QUANTITY = 999

export interface Component {
  product: ResultOf<typeof ComponentFields>
  quantity: number
}

/** Adds a unit of a variant. */
export function withUnit(components: readonly Component[], product: Component['product']): Component[] {
  if (components.every((listed) => listed.product.id !== product.id)) return [...components, { product, quantity: 1 }]
  return components.map((listed) => (listed.product.id === product.id ? { product, quantity: Math.min(listed.quantity + 1, MAX_QUANTITY) } : listed))
}

/** The number of bundles that the components' stock makes; null if none of them stops selling at zero. */
export function bundleCount(components: readonly Component[]) {
  const counts = components.filter(({ product }) => product.stockPolicy === 'TRACKED').map(({ product, quantity }) => Math.floor(product.stockQuantity / quantity))
  return counts.length > 0 ? Math.min(...counts) : null
}

/** The components that are taxed differently from their bundle when they are sold alone. */
export const otherTaxClass = (components: readonly Component[], taxClass: string | null) =>
  components.filter(({ product }) => (product.taxClass ?? 'standard') !== (taxClass ?? 'standard'))
