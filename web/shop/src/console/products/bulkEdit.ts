import type { VariablesOf } from '@/graphql/tada'
import { toMinor } from '@/ui/money'
import type { UpdateProductsMutation } from './documents'
import { decimalOf, moneyOf, priceProblem } from './productForm'
import type { Problem } from './productForm'

export const BULK_ACTIONS = ['publish', 'unpublish', 'price', 'addCategory', 'removeCategory'] as const
export type BulkAction = (typeof BULK_ACTIONS)[number]

export const PRICE_MODES = ['set', 'decrease', 'increase'] as const

/** The most variants that one `updateProducts` changes. */
export const MAX_BULK_VARIANTS = 5_000
const MAX_PERCENT = { decrease: 100, increase: 1_000 }

export interface BulkTarget {
  id: string
  variantCount: number
  currencyCode: string
}

export interface BulkForm {
  mode: (typeof PRICE_MODES)[number]
  amount: string
  categoryId: string
}

export function bulkProblem(action: BulkAction, form: BulkForm, targets: readonly BulkTarget[]): Problem | false {
  if (action === 'publish' || action === 'unpublish') return false
  if (action !== 'price') return form.categoryId === '' && { name: 'categoryId', problem: 'categoryRequired' }
  if (form.mode === 'set') {
    const [currencyCode = '', ...others] = new Set(targets.map((target) => target.currencyCode))
    return others.length > 0 ? { name: 'amount', problem: 'mixedCurrencies' } : priceProblem('amount', form.amount, currencyCode)
  }
  const hundredths = toMinor(form.amount, 2) ?? 0n
  const value = MAX_PERCENT[form.mode]
  return (hundredths <= 0n || hundredths >= value * 100) && { name: 'amount', problem: 'percent', value }
}

export function toBulkInput(action: BulkAction, form: BulkForm, targets: readonly BulkTarget[]) {
  const changes = {
    publish: { draft: false },
    unpublish: { draft: true },
    addCategory: { addCategoryId: form.categoryId },
    removeCategory: { removeCategoryId: form.categoryId },
    price:
      form.mode === 'set'
        ? { price: moneyOf(form.amount, targets[0]?.currencyCode ?? '') }
        : { priceChangePercent: `${form.mode === 'decrease' ? '-' : ''}${decimalOf(form.amount)}` },
  }
  return { groupIds: targets.map(({ id }) => id), ...changes[action] } satisfies VariablesOf<typeof UpdateProductsMutation>['input']
}
