/** The option picker's decisions. */

interface Option {
  name: string
  value: string
}

interface Variant {
  options: readonly Option[]
  inStock: boolean
}

/** `unavailable`: no variant has this value together with the chosen values of the other options. */
export type Availability = 'available' | 'soldOut' | 'unavailable'

export interface PickerOption {
  name: string
  chosen: string | undefined
  values: { value: string; availability: Availability }[]
}

const valueOf = (variant: Variant, name: string) => variant.options.find((option) => option.name === name)?.value

/** Admins receive drafts too. They are left out, unless the whole product is a draft: then the page is a preview. */
export function offeredVariants<V extends { draft: boolean }>(variants: readonly V[]): readonly V[] {
  const published = variants.filter((variant) => !variant.draft)
  return published.length > 0 ? published : variants
}

/** Each option with the values that some variant has, and what choosing each of them would give. */
export function pickerOptions(
  options: readonly { name: string; values: readonly string[] }[],
  variants: readonly Variant[],
  current: Variant,
): PickerOption[] {
  return options.map(({ name, values }) => {
    const others = current.options.filter((option) => option.name !== name)
    const availabilities = new Map<string | undefined, Availability>()
    for (const variant of variants) availabilities.set(valueOf(variant, name), 'unavailable')
    for (const variant of variants) {
      const isNeighbour = others.every((option) => valueOf(variant, option.name) === option.value)
      if (isNeighbour) availabilities.set(valueOf(variant, name), variant.inStock ? 'available' : 'soldOut')
    }
    return {
      name,
      chosen: valueOf(current, name),
      values: values.flatMap((value) => {
        const availability = availabilities.get(value)
        return availability ? [{ value, availability }] : []
      }),
    }
  })
}

/**
 * The variant to show after a value is chosen. If that combination does not exist, it is the variant with this value that
 * keeps most of the other choices, preferably one in stock, so that every variant can be reached.
 */
export function variantAfter<V extends Variant>(variants: readonly V[], current: V, { name, value }: Option): V {
  const kept = (variant: V) => current.options.filter((option) => valueOf(variant, option.name) === option.value).length
  const candidates = variants.filter((variant) => valueOf(variant, name) === value)
  return candidates.sort((a, b) => kept(b) - kept(a) || Number(b.inStock) - Number(a.inStock))[0] ?? current
}

type Labelled = readonly { name: string; label: string; values: readonly string[]; valueLabels: readonly string[] }[]

/** The translation of an option's name or, if given, of one of its values. */
export function optionLabel(options: Labelled, name: string, value?: string): string {
  const option = options.find((candidate) => candidate.name === name)
  return value === undefined ? (option?.label ?? name) : (option?.valueLabels[option.values.indexOf(value)] ?? value)
}
