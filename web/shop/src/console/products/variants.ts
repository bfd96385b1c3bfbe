import type { Problem, ProductForm } from './productForm'

export const MAX_OPTIONS = 3
/** A new product's variants are created one request at a time. */
export const MAX_NEW_VARIANTS = 100

type Option = ProductForm['options'][number]

/** An option of a new product, with all its values. */
export interface NewOption {
  name: string
  values: string[]
}

/** An option in the "Edit options" dialog. A new one has no `previousName`, and a `value` for the existing variants. */
export interface EditedOption {
  name: string
  previousName: string | null
  value: string
}

export const titleOf = (options: readonly Option[]) => options.map(({ value }) => value).join(' / ')

const valuesOf = ({ values }: NewOption) => [...new Set(values.map((value) => value.trim()).filter(Boolean))]

export const combinationCount = (options: readonly NewOption[]) =>
  options.reduce((count, option) => count * Math.max(valuesOf(option).length, 1), 1)

/** Every combination of the values entered so far; none if there are too many. */
export function combinationsOf(options: readonly NewOption[]): Option[][] {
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

function nameProblems(options: readonly { name: string }[]): Problem[] {
  const names = options.map(({ name }) => name.trim().toLowerCase())
  return names.flatMap((name, index) => {
    if (name === '') return [{ name: `optionName${index}`, problem: 'optionNameRequired' }]
    return names.indexOf(name) < index ? [{ name: `optionName${index}`, problem: 'optionNameTaken' }] : []
  })
}

export function newOptionProblems(options: readonly NewOption[]): Problem[] {
  const problems = nameProblems(options)
  options.forEach((option, index) => {
    if (valuesOf(option).length === 0) problems.push({ name: `optionValues${index}`, problem: 'valueRequired' })
  })
  if (combinationCount(options) > MAX_NEW_VARIANTS) {
    problems.push({ name: `optionValues${options.length - 1}`, problem: 'tooManyVariants', value: MAX_NEW_VARIANTS })
  }
  return problems
}

export function editedOptionProblems(options: readonly EditedOption[]): Problem[] {
  const problems = nameProblems(options)
  options.forEach(({ previousName, value }, index) => {
    if (previousName === null && value.trim() === '') problems.push({ name: `optionValues${index}`, problem: 'valueRequired' })
  })
  return problems
}

/** Whether the remaining options still tell all variants apart. */
export function keepsVariantsDistinct(options: readonly EditedOption[], variants: readonly { options: readonly Option[] }[]) {
  const kept = new Set(options.map(({ previousName }) => previousName))
  const keys = variants.map((variant) => JSON.stringify(variant.options.filter(({ name }) => kept.has(name))))
  return new Set(keys).size === variants.length
}

export const toOptionsInput = (options: readonly EditedOption[]) =>
  options.map(({ name, previousName, value }) =>
    previousName === null ? { name: name.trim(), value: value.trim() } : { name: name.trim(), previousName },
  )

/** Keeps the variants that have the chosen value of each option and whose title or SKU contains every word of `search`. */
export function filterVariants<Variant extends { sku: string; options: readonly Option[] }>(
  variants: readonly Variant[],
  search: string,
  chosen: ReadonlyMap<string, string>,
): Variant[] {
  const words = search.toLowerCase().split(/\s+/)
  return variants.filter(({ sku, options }) => {
    const text = `${titleOf(options)} ${sku}`.toLowerCase()
    return words.every((word) => text.includes(word)) && options.every(({ name, value }) => (chosen.get(name) || value) === value)
  })
}
