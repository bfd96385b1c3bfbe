import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { UpdateProductGroupMutation } from './documents'
import { changedFields, emptyForm, problemsOf, toCreateInput, toGroupInput, toVariantInput, withoutGroupChanges } from './productForm'
import type { Problem, ProductForm } from './productForm'
import { useCreateVariant } from './useCreateVariant'
import type { Target } from './useFormParts'
import { useNewVariants } from './useNewVariants'
import type { NewVariant } from './useNewVariants'
import { placeErrors } from './useProductRules'
import { combinationsOf, optionProblems, proposedSku } from './variants'
import type { EditedOption } from './variants'

const variantForm = (form: ProductForm, { options, entry }: NewVariant): ProductForm => ({ ...form, options, barcode: '', price: entry.price.trim() || form.price })

/** The fields of the options and variants, for `stateOf`. */
const rowStateOf = (options: readonly EditedOption[], variants: readonly NewVariant[]): object =>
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
  const options = ref<EditedOption[]>([])
  /** The first variant, once it exists. */
  const created = ref<{ id: string; groupId: string } | null>(null)
  const failedKey = ref<string | null>(null)
  /** The fields as the server has them, once the product exists. */
  const stored = ref<ProductForm>()
  const ids: string[] = []

  const { variants, included, problems: variantProblems } = useNewVariants(() => {
    const { price, currencyCode, stockPolicy } = form.value
    return combinationsOf(options.value).map((options) => ({ options, price, currencyCode, stockPolicy, sku: proposedSku(form.value, options) }))
  })

  const problems = (): Problem[] => [
    ...problemsOf(form.value),
    ...optionProblems(options.value),
    ...variantProblems(),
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
      const product = await create(input, variant?.entry ?? form.value, variant?.sku ?? proposedSku(fields))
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
