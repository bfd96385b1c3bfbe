import { computed, reactive } from 'vue'
import { priceProblem, skuProblem } from './productForm'
import type { Problem, ProductForm } from './productForm'

/** What was entered in a row of the new variants. An empty SKU or price stands for the default. */
interface Entry {
  sku: string
  price: string
  quantity: string
  isIncluded: boolean
  isCreated: boolean
}

/** A variant that could be created, with the values that it gets by default. */
type Proposal = Pick<ProductForm, 'options' | 'sku' | 'price' | 'currencyCode' | 'stockPolicy'>
export type NewVariant = Proposal & { key: string; entry: Entry }

/** A row for each proposal. Its input survives changes to the options. */
export function useNewVariants<Row extends Proposal>(proposals: () => Row[]) {
  const entries = new Map<string, Entry>()
  const variants = computed(() =>
    proposals().map((proposal) => {
      const key = encodeURIComponent(JSON.stringify(proposal.options.map(({ value }) => value)))
      const entry = entries.get(key) ?? reactive({ sku: '', price: '', quantity: '', isIncluded: true, isCreated: false })
      entries.set(key, entry)
      return { ...proposal, key, entry }
    }),
  )
  const included = computed(() => variants.value.filter(({ entry }) => entry.isIncluded))

  function problems(): Problem[] {
    const skus = new Set<string>()
    return included.value.flatMap(({ key, entry, currencyCode }) => {
      const sku = entry.sku.trim()
      const isRepeated = skus.has(sku)
      skus.add(sku)
      return [
        sku !== '' && (isRepeated ? { name: `sku-${key}`, problem: 'skuRepeated' } : skuProblem(`sku-${key}`, sku)),
        entry.price.trim() !== '' && priceProblem(`price-${key}`, entry.price, currencyCode),
        !/^\d{0,7}$/.test(entry.quantity.trim()) && { name: `quantity-${key}`, problem: 'wholeNumber' },
      ].filter((problem) => problem !== false)
    })
  }

  return { variants, included, problems, clear: () => entries.clear() }
}
