import type { CombinedError } from '@urql/core'
import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { CHANGED_ELSEWHERE } from '../parts/forms/problems'
import { ProductFormQuery, UpdateProductGroupMutation, VariantTableQuery } from './documents'
import { formOf, statusOf, toVariantInput } from './productForm'
import type { Product, ProductForm } from './productForm'
import { useCreateVariant } from './useCreateVariant'
import type { FormPart } from './useFormParts'
import { useNewVariants } from './useNewVariants'
import type { VariantRow } from './useProducts'
import { addedCombinations, optionProblems, proposedSku, toOptionsInput } from './variants'
import type { EditedOption } from './variants'

const namesOf = (options: readonly { name: string }[]) => JSON.stringify(options.map(({ name }) => name.trim()))

function proposalOf({ options, source }: ReturnType<typeof addedCombinations<VariantRow>>[number], form: ProductForm) {
  // Only a product without options has its price in the form.
  const { price, currencyCode, stockPolicy } = form.price ? form : { ...source, ...source.price, price: source.price.amount }
  return { options, price, currencyCode, stockPolicy, sku: proposedSku({ name: form.name, sku: '' }, options), sourceId: source.id }
}

/** A new variant is for sale if its product is, whatever the status of the variant that it copies. */
function copyOf(source: Product, options: ProductForm['options'], price: string): ProductForm {
  const status = statusOf(source.group) === 'draft' ? 'draft' : 'active'
  const copy = { ...formOf(source, 'variant'), name: source.group.name, options, barcode: '', imageUrl: '' }
  return { ...copy, status, ...(price.trim() && { price, compareAtPrice: '' }) }
}

const isInRow = ({ field }: { field: readonly string[] | null }) => ['sku', 'price'].includes(field?.[0] ?? '')

/** Edits the options of a saved product, and creates the variants that their new values make. Each starts as a copy of a saved one. */
export function useSavedOptions(product: () => Product, saved: () => readonly VariantRow[], form: () => ProductForm) {
  const read = useReading()
  const update = useAction(UpdateProductGroupMutation)
  const creation = useCreateVariant()
  const options = ref<EditedOption[]>([])
  /** The options that the edits started from. */
  const base = ref<readonly { name: string }[]>([])
  const isEditing = ref(false)
  const failedKey = ref<string>()

  const added = computed(() => addedCombinations(options.value, saved()))
  const { variants, included, ...rows } = useNewVariants(() => added.value.map((combination) => proposalOf(combination, form())))
  const isRestructured = computed(() => namesOf(options.value) !== namesOf(base.value) || options.value.some(({ name, previousName }) => name.trim() !== previousName))
  const problems = computed(() => [...optionProblems(options.value, added.value.length, saved()), ...rows.problems()])
  const changeCount = () => Number(isRestructured.value) + included.value.length || problems.value.length

  function reset(now: readonly { name: string }[] = product().group.options) {
    base.value = now
    options.value = now.map(({ name }) => ({ name, previousName: name, values: [] }))
    ;[isEditing.value, failedKey.value] = [false, undefined]
    rows.clear()
    update.reset()
  }
  reset()
  watch(() => namesOf(product().group.options), () => changeCount() === 0 && reset())

  const readProduct = async (id: string) => (await read(ProductFormQuery, { id })).product
  const readVariants = () => read(VariantTableQuery, { id: product().group.id })

  async function saveOptions() {
    const group = (await readProduct(product().id))?.group
    const sent = options.value.map((option) => ({ ...option, name: option.name.trim() }))
    if (group && namesOf(group.options) === namesOf(base.value)) {
      if (!(await update.run({ id: group.id, expectedVersion: group.version, options: toOptionsInput(sent) }))) return false
      // After a lost response, the options are saved already.
    } else if (!group || namesOf(group.options) !== namesOf(sent)) {
      update.userErrors.value = [CHANGED_ELSEWHERE]
      return false
    }
    await readVariants()
    base.value = sent
    options.value = sent.map((option) => ({ ...option, previousName: option.name }))
    return true
  }

  async function createVariants() {
    for (const { key, options, sku, entry, sourceId } of included.value) {
      const source = await readProduct(sourceId)
      if (!source?.group) return void (update.userErrors.value = [CHANGED_ELSEWHERE])
      const fields = copyOf({ ...source, group: source.group }, options, entry.price)
      if (!(await creation.create(toVariantInput(source.group.id, fields, Number(entry.quantity)), entry, sku))) return void (failedKey.value = key)
    }
  }

  async function save() {
    failedKey.value = undefined
    update.reset()
    // Rows whose variants exist drop out, so that a retry creates nothing twice.
    if (!(isRestructured.value ? await saveOptions() : await readVariants())) return
    await createVariants()
    await readVariants()
    if (changeCount() === 0) reset(base.value)
  }

  const part: FormPart = {
    title: 'consoleProducts.variants.title',
    isLast: true,
    changeCount,
    isInvalid: () => problems.value.length > 0,
    save: () => save().catch((cause: CombinedError) => (update.fault.value = cause)),
    discard: () => reset(),
  }
  const refusals = computed(() => (failedKey.value ? creation.userErrors.value : []))
  return {
    part, options, variants, problems, isEditing,
    rowErrors: computed(() => refusals.value.filter(isInRow).map((error) => ({ name: `${error.field?.[0]}-${failedKey.value}`, error }))),
    userErrors: computed(() => [...update.userErrors.value, ...refusals.value.filter((error) => !isInRow(error))]),
    fault: computed(() => update.fault.value ?? (failedKey.value ? creation.fault.value : undefined)),
  }
}
