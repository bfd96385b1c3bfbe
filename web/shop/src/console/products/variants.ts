import type { Problem, ProductForm } from './productForm'

export const MAX_OPTIONS = 3
/** New variants are created one request at a time. */
export const MAX_NEW_VARIANTS = 100
const MAX_VALUE_LENGTH = 255

type Option = ProductForm['options'][number]

/** An option in the form, with the values to add. A saved one has a `previousName`. */
export interface EditedOption {
  name: string
  previousName?: string
  values: string[]
}

interface Variant {
  options: readonly Option[]
}

/** A quoted value, or text up to a separator. A quote inside a value is an inch mark. */
const VALUE = /\s*(?:["“„]([^"“”\n]+)["“”](?= *(?:[,\t\r\n]|$))|((?:[^,\t\r\n]|(?<=(?<![\d,])\d+|\D,\d+),(?=\d+(?!\d|,\d)))+))/g

/** Splits a list at commas, tabs and line breaks. Quoted text stays whole, and so does a decimal number: "1,5 l", but not "38,40,42". */
export const splitValues = (text: string) => [...text.matchAll(VALUE)].flatMap(([, quoted, plain]) => (quoted ?? plain ?? '').trim() || [])

/** Whether typed text ends with a comma that can only be a separator. */
export const endsValue = (text: string) => /(\D,|, )$/.test(text) && !/^\s*["“„][^"“”]*$/.test(text)

export const titleOf = (options: readonly Option[]) => options.map(({ value }) => value).join(' / ')

const valuesOf = ({ values }: EditedOption) => [...new Set(values.map((value) => value.trim()).filter(Boolean))]

export const combinationCount = (options: readonly EditedOption[]) =>
  options.reduce((count, option) => count * Math.max(valuesOf(option).length, 1), 1)

/** Every combination of the values entered so far; none if there are too many. */
export function combinationsOf(options: readonly EditedOption[]): Option[][] {
  const filled = options.filter((option) => valuesOf(option).length > 0)
  if (filled.length === 0 || combinationCount(filled) > MAX_NEW_VARIANTS) return []
  return filled.reduce<Option[][]>(
    (combinations, option) =>
      combinations.flatMap((others) => valuesOf(option).map((value) => [...others, { name: option.name.trim(), value }])),
    [[]],
  )
}

const MAX_SKU_PART_LENGTH = 40

function skuPart(text: string) {
  const letters = text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').normalize().toUpperCase()
  return [...letters.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')].slice(0, MAX_SKU_PART_LENGTH).join('').replace(/^-|-$/g, '')
}

/** "Linen apron" in size "Small" gets LINEN-APRON-SMALL. After a SKU that was entered, the values stay as written. */
export function proposedSku({ name, sku }: Pick<ProductForm, 'name' | 'sku'>, options: readonly Option[] = []) {
  const values = options.map(({ value }) => value)
  return (sku.trim() ? [sku.trim(), ...values] : [name, ...values].map(skuPart)).filter(Boolean).join('-') || (name.trim() && 'SKU')
}

/** The value that a saved variant will have. Of a new option, it gets the first. */
const valueIn = (variant: Variant, option: EditedOption) => variant.options.find(({ name }) => name === option.previousName)?.value ?? valuesOf(option)[0] ?? ''

const keysOf = (options: readonly EditedOption[], variants: readonly Variant[]) =>
  new Set(variants.map((variant) => JSON.stringify(options.map((option) => valueIn(variant, option)))))

/** The variants that are missing if each saved one, the `source`, is repeated with the added values. Stops once there are too many. */
export function addedCombinations<Saved extends Variant>(options: readonly EditedOption[], variants: readonly Saved[]) {
  const filled = options.filter((option) => option.previousName || valuesOf(option).length > 0)
  const seen = keysOf(filled, variants)
  const added: { options: Option[]; source: Saved }[] = []
  for (const source of filled.some(({ values }) => values.length > 0) ? variants : []) {
    for (const combination of combinationsOf(filled.map((option) => (option.values.length > 0 ? option : { ...option, values: [valueIn(source, option)] })))) {
      const key = JSON.stringify(combination.map(({ value }) => value))
      if (!seen.has(key)) added.push({ options: combination, source })
      seen.add(key)
    }
    if (added.length > MAX_NEW_VARIANTS) break
  }
  return added
}

/** `addedCount` is the number of variants that would join the `saved` ones. */
export function optionProblems(options: readonly EditedOption[], addedCount = 0, saved: readonly Variant[] = []): Problem[] {
  const names = options.map(({ name }) => name.trim().toLowerCase())
  const isTooMany = Math.max(combinationCount(options), addedCount) > MAX_NEW_VARIANTS
  return [
    ...options.flatMap((option, index) => [
      names[index] === '' && { name: `optionName${index}`, problem: 'optionNameRequired' },
      names[index] !== '' && names.indexOf(names[index] ?? '') < index && { name: `optionName${index}`, problem: 'optionNameTaken' },
      !option.previousName && valuesOf(option).length === 0 && { name: `optionValues${index}`, problem: 'valueRequired' },
      option.values.some((value) => [...value].length > MAX_VALUE_LENGTH) && { name: `optionValues${index}`, problem: 'tooLong', value: MAX_VALUE_LENGTH },
    ]),
    isTooMany && { name: `optionValues${options.length - 1}`, problem: 'tooManyVariants', value: MAX_NEW_VARIANTS },
    isRemoved(options, saved) && keysOf(options, saved).size < saved.length && { name: 'options', problem: 'identicalVariants' },
  ].filter((problem) => problem !== false)
}

const isRemoved = (options: readonly EditedOption[], [first]: readonly Variant[]) => options.filter(({ previousName }) => previousName).length < (first?.options.length ?? 0)

export const toOptionsInput = (options: readonly EditedOption[]) =>
  options.map(({ name, previousName, values }) => (previousName ? { name: name.trim(), previousName } : { name: name.trim(), value: values[0] }))

/** Keeps the variants that have the chosen value of each option and whose title or SKU contains every word of `search`. */
export function filterVariants<Row extends Variant & { sku: string }>(
  variants: readonly Row[],
  search: string,
  chosen: ReadonlyMap<string, string>,
): Row[] {
  const words = search.toLowerCase().split(/\s+/)
  return variants.filter(({ sku, options }) => {
    const text = `${titleOf(options)} ${sku}`.toLowerCase()
    return words.every((word) => text.includes(word)) && options.every(({ name, value }) => (chosen.get(name) || value) === value)
  })
}
