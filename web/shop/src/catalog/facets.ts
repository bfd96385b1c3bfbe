import { shallowRef } from 'vue'
import { useShop } from '@/shop/useShop'
import type { ListState } from './listState'
import type { Facets } from './useCatalog'

/** A filter with several values, any of which may match: an option, a custom field, the brand or the tags. */
export interface Facet {
  key: string
  /** An option or a field is labelled with its name, the others with a text of the shop. */
  label: { option: string } | { message: string }
  chosen: readonly string[]
  /** Most frequent first. Includes every chosen value, so that it can be cleared. */
  values: readonly { value: string; label?: string; count: number }[]
  /** The change of the list that checks or clears a value. */
  toggle: (value: string) => Partial<ListState>
}

/** The API counts only this many of the most frequent tags. */
const MAX_COUNTED = 50

const { shop } = useShop()
const isAmong = (names: readonly string[], name: string) => names.some((one) => one.toLowerCase() === name.toLowerCase())

/** Whether the merchant lets shoppers see a tag. */
export const isShownTag = (tag: string) => !shop.value.filters.limitTags || isAmong(shop.value.filters.tags, tag)

function shownTags(counted: Facet['values'] = []): Facet['values'] {
  const { limitTags, tags } = shop.value.filters
  const rare = limitTags && counted.length >= MAX_COUNTED ? tags.filter((tag) => !isAmong(counted.map(({ value }) => value), tag)) : []
  return [...counted.filter(({ value }) => isShownTag(value)), ...rare.map((value) => ({ value, count: 0 }))]
}

/** The facets that have something to clear, or a value that narrows the `total` results. A tag of every result is left out. */
export function facetsOf(state: ListState, counts?: Pick<Facets, 'options' | 'fields' | 'brands' | 'tags'>, total = Infinity): Facet[] {
  const fields = counts?.fields.map((field) => ({ ...field, values: field.values.map((one) => ({ ...one, label: formatted(field.type, one.label) })) }))
  const tags = shownTags(counts?.tags).filter(({ count }) => count < total || state.tags.length > 0)
  return [
    facet('brand', { message: 'catalog.list.brand' }, state.brands, counts?.brands, (brands) => ({ brands })),
    ...namedFacets(state, 'option', counts?.options),
    ...namedFacets(state, 'field', fields),
    facet('tag', { message: 'catalog.list.tag' }, state.tags, tags, (tags) => ({ tags })),
  ].filter(({ key, values, chosen }) => chosen.length > 0 || (!isAmong(shop.value.filters.hidden, key) && values.some(({ count }) => count < total)))
}

const fieldText = shallowRef<(type: string, value: string) => string>()

/** Only a list with such a filter loads the code and texts for flags, numbers and dates. Until then, it shows the stored value. */
function formatted(type: string, value: string) {
  if (type === 'TEXT' || type === 'CHOICE') return value
  if (!fieldText.value) void import('@/fields/fieldValue').then((loaded) => (fieldText.value = loaded.fieldText))
  return fieldText.value?.(type, value) ?? value
}

function namedFacets(state: ListState, kind: 'option' | 'field', counts: Facets['options'] = []): Facet[] {
  const list = `${kind}s` as const
  const counted = new Map(counts.map((one) => [one.name, one]))
  const names = new Set([...counted.keys(), ...state[list].map(({ name }) => name)])
  return [...names].map((name) => {
    const others = state[list].filter((pair) => pair.name !== name)
    const chosen = state[list].filter((pair) => pair.name === name).map(({ value }) => value)
    return facet(`${kind}.${name}`, { option: counted.get(name)?.label ?? name }, chosen, counted.get(name)?.values, (values) => ({
      [list]: [...others, ...values.map((value) => ({ name, value }))],
    }))
  })
}

function facet(
  key: string,
  label: Facet['label'],
  chosen: readonly string[],
  counted: Facet['values'] = [],
  changeTo: (values: string[]) => Partial<ListState>,
): Facet {
  const uncounted = chosen.filter((value) => !counted.some((other) => other.value === value))
  return {
    key,
    label,
    chosen,
    values: [...counted, ...uncounted.map((value) => ({ value, count: 0 }))],
    toggle: (value) => changeTo(chosen.includes(value) ? chosen.filter((other) => other !== value) : [...chosen, value]),
  }
}

const SIZES = ['xxs', 'xs', 'x-small', 's', 'small', 'm', 'medium', 'l', 'large', 'xl', 'x-large', 'xxl', '2xl', 'xxxl', '3xl']

/** Clothing sizes from small to large, then everything else alphabetically, with "9 cm" before "10 cm". */
export function compareValues(a: string, b: string): number {
  const rank = (value: string) => SIZES.indexOf(value.toLowerCase()) + 1 || SIZES.length + 1
  return rank(a) - rank(b) || Number(a) - Number(b) || a.localeCompare(b, undefined, { numeric: true })
}
