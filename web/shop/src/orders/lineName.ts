import type { MetadataItem } from '@/ui/metadata'

export interface Named {
  name: string
  metadata?: readonly MetadataItem[]
}

/** A variant in a bundle, and its units in one bundle. */
export interface BundlePart {
  name: string
  quantity: number
}

export const contentsText = (components: readonly BundlePart[]) => components.map(({ name, quantity }) => `${quantity} × ${name}`).join(', ')

const described = ({ name, metadata = [] }: Named) => [name, ...metadata.map(({ key, value, label = key, text = value }) => `${label}: ${text}`)].join(' · ')

/**
 * Tells a line from the order's other `items` of that name by its metadata: "Mug · Engraving: Anna". Equal lines among the
 * `listed` ones are numbered: "Mug (2)".
 */
export function lineName(item: Named, items: readonly Named[], listed = items) {
  if (items.filter(({ name }) => name === item.name).length < 2) return item.name
  const position = listed.filter((other) => described(other) === described(item)).indexOf(item)
  return position > 0 ? `${described(item)} (${position + 1})` : described(item)
}
