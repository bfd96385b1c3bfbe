import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { digitsOfCurrency, toMinor } from '@/ui/money'
import type { CreateProductMutation, ProductFormFields, UpdateProductGroupMutation, UpdateProductMutation } from './documents'

type Fields = ResultOf<typeof ProductFormFields>
export type Group = NonNullable<Fields['group']>
/** A variant together with the product (group) that it belongs to. */
export type Product = Fields & { group: Group }
export type CreateInput = VariablesOf<typeof CreateProductMutation>['input']
type UpdateInput = VariablesOf<typeof UpdateProductMutation>['input']
type GroupInput = VariablesOf<typeof UpdateProductGroupMutation>['input']

export const STOCK_POLICIES = ['TRACKED', 'BACKORDER', 'UNTRACKED'] as const
export const CONTENT_UNITS = ['G', 'KG', 'ML', 'L', 'M', 'M2', 'ITEM'] as const

/** `mixed`: some variants are drafts. */
export type Status = 'active' | 'draft' | 'mixed'

/** The part that a form edits: a whole product without options, the fields shared by variants, or one variant. */
export type Scope = 'simple' | 'group' | 'variant'

export interface Description {
  format: 'plain' | 'html'
  text: string
}

/** The state of the product editor. Numbers are text, as typed. */
export interface ProductForm {
  name: string
  slug: string
  status: Status
  description: Description
  images: string[]
  brand: string
  tags: string[]
  categoryIds: string[]
  seoTitle: string
  seoDescription: string
  manufacturer: string
  safetyInformation: string
  imageAlts: { url: string; alt: string }[]
  swatches: { value: string; color: string }[]
  unlisted: boolean
  finalSale: boolean
  quantityRule: { min: string; max: string; step: string }
  related: { id: string; name: string }[]
  options: { name: string; value: string }[]
  /** The image of one variant. */
  imageUrl: string
  sku: string
  barcode: string
  price: string
  compareAtPrice: string
  cost: string
  currencyCode: string
  stockPolicy: (typeof STOCK_POLICIES)[number]
  weightGrams: string
  requiresShipping: boolean
  /** Empty for the standard class. */
  taxClass: string
  shippingClass: string
  tariffCode: string
  originCountry: string
  netContent: { amount: string; unit: (typeof CONTENT_UNITS)[number] }
}

export type Field = keyof ProductForm

/** A broken rule: the field, the key of the message, and the limit that the message names. */
export interface Problem {
  name: string
  problem: string
  value?: number
}

/** The service's highest price, in minor units of any currency. */
const MAX_PRICE_MINOR = 10_000_000_000
export const MAX_NAME_LENGTH = 200
const MAX_LABEL_LENGTH = 255
const MAX_TAX_CLASS_LENGTH = 100
const MAX_DESCRIPTION_LENGTH = { plain: 50_000, html: 100_000 }
const MAX_ITEMS = { images: 250, tags: 250, categoryIds: 50 }
export const SLUG = /^[\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}-]+$/u

export function emptyForm(currencyCode: string): ProductForm {
  return {
    name: '',
    slug: '',
    status: 'active',
    description: { format: 'plain', text: '' },
    images: [],
    brand: '',
    tags: [],
    categoryIds: [],
    seoTitle: '',
    seoDescription: '',
    manufacturer: '',
    safetyInformation: '',
    imageAlts: [],
    swatches: [],
    unlisted: false,
    finalSale: false,
    quantityRule: { min: '', max: '', step: '' },
    related: [],
    options: [],
    imageUrl: '',
    sku: '',
    barcode: '',
    price: '',
    compareAtPrice: '',
    cost: '',
    currencyCode,
    stockPolicy: 'TRACKED',
    weightGrams: '',
    requiresShipping: true,
    taxClass: '',
    shippingClass: '',
    tariffCode: '',
    originCountry: '',
    netContent: { amount: '', unit: 'G' },
  }
}

export function statusOf({ draftCount, variantCount }: Pick<Group, 'draftCount' | 'variantCount'>): Status {
  if (draftCount === 0) return 'active'
  return draftCount === variantCount ? 'draft' : 'mixed'
}

export const isBundle = (product: Pick<Product, 'components'>) => product.components.length > 0

export const versionOf = (product: Product, scope: Scope) => (scope === 'group' ? product.group.version : product.version)

/** Fields outside the scope stay empty, so that they never count as changed or conflicting. */
export function formOf(product: Product, scope: Scope): ProductForm {
  const { group, quantityRule: rule } = product
  const shared = {
    slug: group.slug,
    description: group.descriptionHtml
      ? ({ format: 'html', text: group.descriptionHtml } as const)
      : ({ format: 'plain', text: product.description ?? '' } as const),
    brand: product.brand ?? '',
    tags: [...product.tags],
    categoryIds: product.categories.map(({ id }) => id),
    seoTitle: group.seoTitle ?? '',
    seoDescription: group.seoDescription ?? '',
    manufacturer: group.manufacturer ?? '',
    safetyInformation: group.safetyInformation ?? '',
    imageAlts: group.imageAlts.map(({ url, alt }) => ({ url, alt })),
    swatches: group.swatches.map(({ value, color }) => ({ value, color })),
    unlisted: product.unlisted,
    finalSale: product.finalSale,
    quantityRule: { min: String(rule?.min ?? ''), max: String(rule?.max ?? ''), step: String(rule?.step ?? '') },
    related: group.relatedGroups.map(({ id, name }) => ({ id, name })),
  }
  if (scope === 'group') return { ...emptyForm(''), ...shared, name: group.name, images: [...group.images], status: statusOf(group) }

  const variant: ProductForm = {
    ...emptyForm(product.price.currencyCode),
    status: product.draft ? 'draft' : 'active',
    sku: product.sku,
    barcode: product.barcode ?? '',
    price: product.price.amount,
    compareAtPrice: product.compareAtPrice?.amount ?? '',
    cost: product.cost?.amount ?? '',
    stockPolicy: product.stockPolicy,
    weightGrams: String(product.weightGrams ?? ''),
    requiresShipping: product.requiresShipping,
    taxClass: product.taxClass ?? '',
    shippingClass: product.shippingClass ?? '',
    tariffCode: product.tariffCode ?? '',
    originCountry: product.originCountry ?? '',
    netContent: { amount: product.netContent?.amount ?? '', unit: product.netContent?.unit ?? 'G' },
  }
  if (scope === 'simple') return { ...variant, ...shared, name: group.options.length > 0 ? group.name : product.name, images: [...product.images] }
  return { ...variant, imageUrl: product.imageUrl ?? '', options: product.options.map(({ name, value }) => ({ name, value })) }
}

/** One spelling per number: "04,50" becomes "4.5". */
export const decimalOf = (text: string) =>
  text
    .trim()
    .replace(',', '.')
    .replace(/^0+(?=\d)/, '')
    .replace(/(\.\d*?)0+$/, '$1')
    .replace(/\.$/, '')

// The service decides whether a currency without decimals accepts "100.00".
const minorOf = (price: string, currencyCode: string) => toMinor(price, Math.max(digitsOfCurrency(currencyCode), 2))

export function priceProblem(name: string, price: string, currencyCode: string): Problem | false {
  const highest = MAX_PRICE_MINOR / 10 ** digitsOfCurrency(currencyCode)
  const minor = minorOf(price, currencyCode)
  if (minor === null || minor < 0n) return { name, problem: 'price' }
  return minor > (minorOf(String(highest), currencyCode) ?? 0n) && { name, problem: 'tooHigh', value: highest }
}

const tooLong = (name: string, text: string, value = MAX_LABEL_LENGTH): Problem | false =>
  [...text.trim()].length > value && { name, problem: 'tooLong', value }

export function skuProblem(name: string, sku: string): Problem | false {
  if (sku.trim() === '') return { name, problem: 'skuRequired' }
  return /\p{Cc}/u.test(sku.trim()) ? { name, problem: 'controlCharacters' } : tooLong(name, sku)
}

function compareAtProblem({ price, compareAtPrice, currencyCode }: ProductForm): Problem | false {
  if (compareAtPrice.trim() === '') return false
  const isHigher = (minorOf(compareAtPrice, currencyCode) ?? 0n) > (minorOf(price, currencyCode) ?? -1n)
  return priceProblem('compareAtPrice', compareAtPrice, currencyCode) || (!isHigher && { name: 'compareAtPrice', problem: 'notHigher' })
}

/** Text that is no whole number becomes 0, which no rule allows. */
function ruleOf({ min, max, step }: ProductForm['quantityRule']) {
  const number = (text: string) => (text.trim() ? Number(/^\d{1,3}$/.test(text.trim()) && text) : null)
  return (min + max + step).trim() ? { min: number(min) ?? number(step) ?? 1, max: number(max), step: number(step) ?? 1 } : null
}

function ruleProblem(form: ProductForm): Problem | false {
  const { min, max, step } = ruleOf(form.quantityRule) ?? { min: 1, max: null, step: 1 }
  const isValid = min > 0 && [min, max ?? min].every((limit) => limit >= min && limit % step === 0)
  return !isValid && { name: 'quantityRule', problem: 'quantityRule' }
}

const tariffDigits = (form: ProductForm) => form.tariffCode.replace(/[.\s]/g, '')

/** Checks a form; the server has the last word. With `original`, only the changed fields are checked. */
export function problemsOf(form: ProductForm, original?: ProductForm): Problem[] {
  const slug = form.slug.trim()
  const amount = decimalOf(form.netContent.amount)
  const isSlugValid = slug === '' ? !original : SLUG.test(slug)
  const problems: (Problem | false)[] = [
    form.name.trim() === '' ? { name: 'name', problem: 'titleRequired' } : tooLong('name', form.name, MAX_NAME_LENGTH),
    tooLong('description', form.description.text, MAX_DESCRIPTION_LENGTH[form.description.format]),
    form.options.some(({ value }) => value.trim() === '') && { name: 'options', problem: 'valuesRequired' },
    priceProblem('price', form.price, form.currencyCode),
    compareAtProblem(form),
    form.cost.trim() !== '' && priceProblem('cost', form.cost, form.currencyCode),
    ruleProblem(form),
    (original !== undefined || form.sku.trim() !== '') && skuProblem('sku', form.sku),
    tooLong('barcode', form.barcode),
    tooLong('taxClass', form.taxClass, MAX_TAX_CLASS_LENGTH),
    tooLong('shippingClass', form.shippingClass, MAX_TAX_CLASS_LENGTH),
    !/^(\d{6,12})?$/.test(tariffDigits(form)) && { name: 'tariffCode', problem: 'tariffCode' },
    !/^\d{0,9}$/.test(form.weightGrams.trim()) && { name: 'weightGrams', problem: 'wholeNumber' },
    amount !== '' && (toMinor(amount, 3) ?? 0n) <= 0n && { name: 'netContent', problem: 'positiveNumber' },
    tooLong('brand', form.brand),
    form.tags.map((tag) => tooLong('tags', tag)).find(Boolean) ?? false,
    isSlugValid ? tooLong('slug', slug) : { name: 'slug', problem: 'slug' },
    ...(['images', 'tags', 'categoryIds'] as const).map(
      (name) => form[name].length > MAX_ITEMS[name] && { name, problem: 'tooMany', value: MAX_ITEMS[name] },
    ),
  ]
  const found = problems.filter((problem) => problem !== false)
  if (!original) return found
  const checked = new Set<string>(changedFields(form, original))
  if (checked.has('price')) checked.add('compareAtPrice')
  return found.filter(({ name }) => checked.has(name))
}

export const moneyOf = (price: string, currencyCode: string) => ({ amount: decimalOf(price), currencyCode })

/** The server derives the plain text from HTML, so a formatted description never sends `description`. */
export function descriptionInput({ format, text }: Description) {
  const trimmed = text.trim() || null
  return format === 'html' && trimmed ? { descriptionHtml: trimmed } : { description: trimmed, descriptionHtml: null }
}

/** The part of a mutation's input that each field stands for. */
function inputsOf(form: ProductForm) {
  const [imageUrl = null, ...images] = form.images
  const { amount, unit } = form.netContent
  const alts = form.imageAlts.map(({ url, alt }) => ({ url, alt: alt.trim() })).filter(({ alt }) => alt)
  return {
    name: { name: form.name.trim() },
    slug: form.slug.trim() ? { slug: form.slug.trim() } : {},
    status: form.status === 'mixed' ? {} : { draft: form.status === 'draft' },
    description: descriptionInput(form.description),
    images: { imageUrl, images },
    brand: { brand: form.brand.trim() || null },
    tags: { tags: [...new Set(form.tags.map((tag) => tag.trim()).filter(Boolean))] },
    categoryIds: { categoryIds: form.categoryIds },
    seoTitle: { seoTitle: form.seoTitle.trim() || null },
    seoDescription: { seoDescription: form.seoDescription.replace(/\s+/g, ' ').trim() || null },
    manufacturer: { manufacturer: form.manufacturer.trim() || null },
    safetyInformation: { safetyInformation: form.safetyInformation.trim() || null },
    imageAlts: { imageAlts: alts.sort((a, b) => a.url.localeCompare(b.url)) },
    swatches: { swatches: [...form.swatches].sort((a, b) => a.value.localeCompare(b.value)) },
    options: form.options.length > 0 ? { options: form.options.map(({ name, value }) => ({ name, value: value.trim() })) } : {},
    imageUrl: { imageUrl: form.imageUrl || null },
    sku: { sku: form.sku.trim() },
    barcode: { barcode: form.barcode.trim() || null },
    price: { price: moneyOf(form.price, form.currencyCode) },
    compareAtPrice: { compareAtPrice: form.compareAtPrice.trim() ? moneyOf(form.compareAtPrice, form.currencyCode) : null },
    cost: { cost: form.cost.trim() ? moneyOf(form.cost, form.currencyCode) : null },
    unlisted: { unlisted: form.unlisted },
    finalSale: { finalSale: form.finalSale },
    quantityRule: { quantityRule: ruleOf(form.quantityRule) },
    related: { relatedIds: form.related.map(({ id }) => id) },
    currencyCode: { price: moneyOf(form.price, form.currencyCode) },
    stockPolicy: { stockPolicy: form.stockPolicy },
    weightGrams: { weightGrams: form.weightGrams.trim() ? Number(form.weightGrams) : null },
    requiresShipping: { requiresShipping: form.requiresShipping },
    taxClass: { taxClass: form.taxClass.trim() || null },
    shippingClass: { shippingClass: form.shippingClass.trim() || null },
    tariffCode: { tariffCode: tariffDigits(form) || null },
    originCountry: { originCountry: form.originCountry || null },
    netContent: { netContent: amount.trim() ? { amount: decimalOf(amount), unit } : null },
  } satisfies Record<Field, Partial<UpdateInput> | Partial<GroupInput>>
}

export function changedFields(form: ProductForm, original: ProductForm): Field[] {
  // Each field is compared alone: several of them share an input.
  const before = inputsOf(original)
  return (Object.keys(before) as Field[]).filter((field) => {
    if (field === 'weightGrams') return form.weightGrams.trim() !== original.weightGrams.trim()
    const after = inputsOf({ ...original, [field]: form[field] })
    return JSON.stringify(after[field]) !== JSON.stringify(before[field])
  })
}

function inputOf(form: ProductForm, fields: readonly Field[]) {
  const inputs = inputsOf(form)
  return Object.assign({}, ...fields.map((field) => inputs[field]))
}

const VARIANT_FIELDS: Field[] = [
  'status',
  'options',
  'sku',
  'barcode',
  'price',
  'compareAtPrice',
  'cost',
  'taxClass',
  'stockPolicy',
  'weightGrams',
  'shippingClass',
  'tariffCode',
  'originCountry',
  'requiresShipping',
  'netContent',
]
const SHARED_FIELDS: Field[] = ['name', 'slug', 'description', 'images', 'brand', 'tags', 'categoryIds']

const initialStock = (form: ProductForm, quantity: number) => (form.stockPolicy === 'UNTRACKED' ? 0 : quantity)

/** Creates a product with its first variant. */
export function toCreateInput(form: ProductForm, stockQuantity: number): CreateInput {
  return { ...inputOf(form, [...SHARED_FIELDS, ...VARIANT_FIELDS]), stockQuantity: initialStock(form, stockQuantity) }
}

/** Adds a variant, which inherits the shared fields from its product. */
export function toVariantInput(groupId: string, form: ProductForm, stockQuantity: number): CreateInput {
  const fields: Field[] = ['name', ...VARIANT_FIELDS, ...(form.imageUrl ? (['imageUrl'] as const) : [])]
  return { ...inputOf(form, fields), groupId, stockQuantity: initialStock(form, stockQuantity) }
}

/** Sends only the changed fields, with the version that was read. */
export function toUpdateInput(id: string, form: ProductForm, original: ProductForm, version: number): UpdateInput {
  const changed = changedFields(form, original)
  if (changed.includes('currencyCode')) changed.push('compareAtPrice', 'cost')
  return { id, expectedVersion: version, ...inputOf(form, changed) }
}

export function toGroupInput(id: string, form: ProductForm, original: ProductForm, version?: number): GroupInput {
  const changed = changedFields(form, original)
  return {
    id,
    expectedVersion: version,
    ...inputOf(form, changed.filter((field) => field !== 'images')),
    ...(changed.includes('images') && { images: form.images }),
  }
}

/** `form` without its changes to the fields that only `updateProductGroup` takes. */
export const withoutGroupChanges = (form: ProductForm, { seoTitle, seoDescription, manufacturer, safetyInformation, imageAlts, swatches, unlisted, finalSale, quantityRule, related }: ProductForm): ProductForm => ({
  ...form,
  seoTitle,
  seoDescription,
  manufacturer,
  safetyInformation,
  imageAlts,
  swatches,
  unlisted,
  finalSale,
  quantityRule,
  related,
})

/** The fields that someone else changed, and those among them that this form changes to another value. */
export function conflictOf(form: ProductForm, original: ProductForm, theirs: ProductForm) {
  const mine = new Set(changedFields(form, original))
  const differing = new Set(changedFields(form, theirs))
  const changedByThem = changedFields(theirs, original)
  return { theirs: changedByThem, both: changedByThem.filter((field) => mine.has(field) && differing.has(field)) }
}

/** Their version, with this form's changes applied. */
export function mergeOnto(form: ProductForm, original: ProductForm, theirs: ProductForm): ProductForm {
  const mine = changedFields(form, original)
  return { ...theirs, ...Object.fromEntries(mine.map((field) => [field, form[field]])) }
}

/** The reserved tax class that makes a variant a gift card. */
export const GIFT_CARD_TAX_CLASS = 'prost-gift-card'
