import { computed, reactive, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { UpdateProductGroupMutation } from './documents'
import { changedFields, emptyForm, priceProblem, problemsOf, skuProblem, toCreateInput, toGroupInput, toVariantInput, withoutGroupChanges } from './productForm'
import type { Problem, ProductForm } from './productForm'
import { useCreateVariant } from './useCreateVariant'
import type { Target } from './useFormParts'
import { placeErrors } from './useProductRules'
import { combinationsOf, newOptionProblems, proposedSku } from './variants'
import type { NewOption } from './variants'

/** What was entered in a row of the new variants. An empty SKU or price stands for the default. */
interface Entry {
  sku: string
  price: string
  quantity: string
  isIncluded: boolean
  isCreated: boolean
}

export interface NewVariant {
  key: string
  options: ProductForm['options']
  defaultSku: string
  entry: Entry
}

const variantForm = (form: ProductForm, { options, entry }: NewVariant): ProductForm => ({ ...form, options, barcode: '', price: entry.price.trim() || form.price })

function variantProblems(form: ProductForm, variants: readonly NewVariant[]): Problem[] {
  const skus = new Set<string>()
  return variants.flatMap(({ key, entry }) => {
    const sku = entry.sku.trim()
    const isRepeated = skus.has(sku)
    skus.add(sku)
    return [
      sku !== '' && (isRepeated ? { name: `sku-${key}`, problem: 'skuRepeated' } : skuProblem(`sku-${key}`, sku)),
      entry.price.trim() !== '' && priceProblem(`price-${key}`, entry.price, form.currencyCode),
      !/^\d{0,7}$/.test(entry.quantity.trim()) && { name: `quantity-${key}`, problem: 'wholeNumber' },
    ].filter((problem) => problem !== false)
  })
}

/** The fields of the options and variants, for `stateOf`. */
const rowStateOf = (options: readonly NewOption[], variants: readonly NewVariant[]): object =>
  Object.fromEntries([
    ...options.flatMap(({ name }, index) => [[`optionName${index}`, name], [`optionValues${index}`, options]]),
    ...variants.flatMap(({ key, entry }) => (['sku', 'price', 'quantity'] as const).map((name) => [`${name}-${key}`, entry[name]])),
  ])

/** Creates a product, its variants and then the rest of the form. After a failure, `save` continues with what is missing. */
export function useNewProduct() {
  const { create, userErrors, fault } = useCreateVariant()
  const groupUpdate = useAction(UpdateProductGroupMutation)
  const form = ref(emptyForm(''))
  const quantity = ref(0)
  const options = ref<NewOption[]>([])
  /** The first variant, once it exists. */
  const created = ref<{ id: string; groupId: string } | null>(null)
  const failedKey = ref<string | null>(null)
  /** The fields as the server has them, once the product exists. */
  const stored = ref<ProductForm>()
  const ids: string[] = []

  const entries = new Map<string, Entry>()
  const variants = computed(() =>
    combinationsOf(options.value).map((combination): NewVariant => {
      const key = encodeURIComponent(JSON.stringify(combination.map(({ value }) => value)))
      const entry = entries.get(key) ?? reactive({ sku: '', price: '', quantity: '', isIncluded: true, isCreated: false })
      entries.set(key, entry)
      return { key, options: combination, defaultSku: proposedSku(form.value, combination), entry }
    }),
  )
  const included = computed(() => variants.value.filter(({ entry }) => entry.isIncluded))

  const problems = (): Problem[] => [
    ...problemsOf(form.value),
    ...newOptionProblems(options.value),
    ...variantProblems(form.value, included.value),
    ...(variants.value.length > 0 && included.value.length === 0 ? [{ name: 'variants', problem: 'variantRequired' }] : []),
  ]

  const errors = computed(() => {
    const { atFields, general } = placeErrors([...userErrors.value, ...groupUpdate.userErrors.value], 'simple')
    const inRow = (name = '') => (failedKey.value && ['sku', 'price'].includes(name) ? `${name}-${failedKey.value}` : name)
    return { general, atFields: atFields.map((error) => ({ ...error, field: [inRow(error.field?.[0])] })) }
  })

  async function createAll(fields: ProductForm) {
    const missing = options.value.length > 0 ? included.value.filter(({ entry }) => !entry.isCreated) : created.value ? [] : [null]
    for (const variant of missing) {
      failedKey.value = variant?.key ?? null
      const [own, stock] = variant ? [variantForm(fields, variant), Number(variant.entry.quantity)] : [fields, quantity.value]
      const input = created.value ? toVariantInput(created.value.groupId, own, stock) : toCreateInput(own, stock)
      const product = await create(input, variant?.entry ?? form.value, variant?.defaultSku ?? proposedSku(fields))
      if (!product) return false
      ids.push(product.id)
      created.value ??= product
      stored.value ??= fields
      if (variant) variant.entry.isCreated = true
    }
    return true
  }

  /** Returns whether everything now exists. A product that needs further requests is a draft until the last of them. */
  async function save(saveParts?: (target: Target) => Promise<boolean>) {
    const sent: ProductForm = JSON.parse(JSON.stringify(form.value))
    const fields = withoutGroupChanges(sent, emptyForm(''))
    if (saveParts || included.value.length > 1 || changedFields(sent, fields).length > 0) fields.status = 'draft'
    if (!(await createAll(stored.value ?? fields)) || !created.value || !stored.value) return false
    const { groupId } = created.value
    if (saveParts && !(await saveParts({ groupId, ids }))) return false
    return !isUnfinished.value || (await groupUpdate.run(toGroupInput(groupId, form.value, stored.value))) !== null
  }

  const isUnfinished = computed(() => !stored.value || changedFields(form.value, stored.value).length > 0)

  return {
    form, quantity, options, variants, problems, save, created, errors, isUnfinished,
    fault: computed(() => fault.value ?? groupUpdate.fault.value),
    proposal: computed(() => proposedSku({ name: form.value.name, sku: '' })),
    changeCount: computed(() => changedFields(form.value, emptyForm(form.value.currencyCode)).length + options.value.length),
    isUnstocked: computed(() => (options.value.length > 0 ? included.value.every(({ entry }) => !Number(entry.quantity)) : quantity.value === 0)),
    rowState: computed(() => ({ variants: included.value.length, ...rowStateOf(options.value, variants.value) })),
  }
}
