import { computed, reactive, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { CreateProductMutation } from './documents'
import { emptyForm, priceProblem, problemsOf, skuProblem, toCreateInput, toVariantInput } from './productForm'
import type { Problem, ProductForm } from './productForm'
import { placeErrors } from './useProductRules'
import { combinationsOf, newOptionProblems, suggestedSku } from './variants'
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

const variantForm = (form: ProductForm, { options, defaultSku, entry }: NewVariant): ProductForm => ({
  ...form,
  options,
  barcode: '',
  sku: entry.sku.trim() || defaultSku,
  price: entry.price.trim() || form.price,
})

function variantProblems(form: ProductForm, variants: readonly NewVariant[]): Problem[] {
  const skus = new Set<string>()
  return variants.flatMap((variant) => {
    const { key, entry } = variant
    const { sku } = variantForm(form, variant)
    const isRepeated = skus.has(sku)
    skus.add(sku)
    return [
      isRepeated ? { name: `sku-${key}`, problem: 'skuRepeated' } : skuProblem(`sku-${key}`, sku),
      entry.price.trim() !== '' && priceProblem(`price-${key}`, entry.price, form.currencyCode),
      !/^\d{0,7}$/.test(entry.quantity.trim()) && { name: `quantity-${key}`, problem: 'wholeNumber' },
    ].filter((problem) => problem !== false)
  })
}

/** Creates a product and then its variants, one by one. After a failure, `create` continues with those that are missing. */
export function useNewProduct() {
  const { run, userErrors, fault } = useAction(CreateProductMutation)
  const form = ref(emptyForm(''))
  const quantity = ref(0)
  const options = ref<NewOption[]>([])
  const pending = ref(false)
  /** The first variant, once it exists. */
  const created = ref<{ id: string; groupId: string } | null>(null)
  const failedKey = ref<string | null>(null)

  const entries = new Map<string, Entry>()
  const variants = computed(() =>
    combinationsOf(options.value).map((combination): NewVariant => {
      const key = encodeURIComponent(JSON.stringify(combination.map(({ value }) => value)))
      const entry = entries.get(key) ?? reactive({ sku: '', price: '', quantity: '', isIncluded: true, isCreated: false })
      entries.set(key, entry)
      return { key, options: combination, defaultSku: suggestedSku(form.value.sku, combination), entry }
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
    const { atFields, general } = placeErrors(userErrors.value, 'simple')
    const inRow = (name = '') => (failedKey.value && ['sku', 'price'].includes(name) ? `${name}-${failedKey.value}` : name)
    return { general, atFields: atFields.map((error) => ({ ...error, field: [inRow(error.field?.[0])] })) }
  })

  async function createOne(fields: ProductForm, stock: number) {
    const payload = await run(created.value ? toVariantInput(created.value.groupId, fields, stock) : toCreateInput(fields, stock))
    created.value ??= payload?.product ?? null
    return payload !== null
  }

  async function createAll() {
    failedKey.value = null
    if (options.value.length === 0) return createOne(form.value, quantity.value)
    for (const variant of included.value.filter(({ entry }) => !entry.isCreated)) {
      failedKey.value = variant.key
      if (!(await createOne(variantForm(form.value, variant), Number(variant.entry.quantity)))) return false
      variant.entry.isCreated = true
    }
    return true
  }

  /** Returns whether everything now exists. */
  async function create() {
    if (pending.value) return false
    pending.value = true
    return createAll().finally(() => (pending.value = false))
  }

  return { form, quantity, options, variants, included, problems, create, created, pending, errors, fault }
}
