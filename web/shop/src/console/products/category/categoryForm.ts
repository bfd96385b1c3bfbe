import type { ResultOf } from '@/graphql/tada'
import { descriptionInput } from '../productForm'
import type { Description } from '../productForm'
import type { CategoryFormFields } from './documents'

export type Category = ResultOf<typeof CategoryFormFields>
export type CategoryForm = ReturnType<typeof formOf>

export const SORTS = ['NEWEST', 'NAME', 'PRICE_ASC', 'PRICE_DESC', 'MANUAL'] as const
export const MAX_ORDERED = 1_000

export function formOf({ descriptionHtml, rules, ...category }: Category) {
  const description: Description = descriptionHtml ? { format: 'html', text: descriptionHtml } : { format: 'plain', text: category.description ?? '' }
  return {
    name: category.name,
    slug: category.slug,
    parentId: category.parentId ?? '',
    description,
    imageUrl: category.imageUrl ?? '',
    order: { sort: category.sort ?? 'NEWEST', ids: category.sort === 'MANUAL' ? [...category.productOrder] : [] },
    rules: { tags: [...(rules?.tags ?? [])], brands: [...(rules?.brands ?? [])], onSale: rules?.onSale ?? false },
  }
}

/** The part of `UpdateCategoryInput` that each field stands for. */
const inputsOf = ({ order, rules, ...form }: CategoryForm) => ({
  name: { name: form.name.trim() },
  slug: { slug: form.slug.trim() },
  parentId: { parentId: form.parentId || null },
  description: descriptionInput(form.description),
  imageUrl: { imageUrl: form.imageUrl || null },
  order: { sort: order.sort, productOrder: order.sort === 'MANUAL' ? order.ids : [] },
  rules: { rules: rules.onSale || rules.tags.length + rules.brands.length > 0 ? rules : null },
})

/** The changed fields, each with its input. */
export function changesOf(form: CategoryForm, saved: CategoryForm) {
  const [now, before] = [inputsOf(form), inputsOf(saved)]
  const fields = Object.keys(now) as (keyof CategoryForm)[]
  return fields.filter((field) => JSON.stringify(now[field]) !== JSON.stringify(before[field])).map((field) => ({ field, input: now[field] }))
}
