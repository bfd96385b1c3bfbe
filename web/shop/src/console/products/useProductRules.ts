import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import { useFormat } from '@/ui/useFormat'
import type { Problem, Scope } from './productForm'

const SHARED = ['name', 'slug', 'description', 'images', 'brand', 'tags', 'categoryIds', 'seoTitle', 'seoDescription', 'manufacturer', 'safetyInformation', 'quantityRule']
const OF_VARIANT = ['sku', 'barcode', 'price', 'compareAtPrice', 'cost', 'taxClass', 'stockPolicy', 'weightGrams', 'shippingClass', 'tariffCode', 'originCountry', 'requiresShipping', 'netContent']
const SHOWN: Record<Scope, string[]> = { simple: [...SHARED, ...OF_VARIANT], group: SHARED, variant: [...OF_VARIANT, 'options'] }

/** Input fields that the form knows by another name. */
const FORM_NAMES: Record<string, string> = { imageUrl: 'images', descriptionHtml: 'description', categoryId: 'categoryIds' }

/** Splits the server's errors into those at a field of the form, renamed to that field, and the others. */
export function placeErrors(errors: readonly UserError[], scope: Scope) {
  const placed = errors.map((error) => {
    const [input = ''] = error.field ?? []
    const name = FORM_NAMES[input] ?? input
    return { ...error, field: SHOWN[scope].includes(name) ? [name] : null }
  })
  return { atFields: placed.filter(({ field }) => field), general: placed.filter(({ field }) => !field) }
}

/** The `state` of a `FieldForm`, which clears a field's error when its text changes. */
export const stateOf = (fields: object) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, JSON.stringify(value)]))

/** Translates problems into the errors that a form shows. */
export function useProductRules() {
  const { t } = useI18n()
  const { number } = useFormat()

  return (problems: readonly Problem[]) =>
    problems.map(({ name, problem, value = 0 }) => ({ name, message: t(`consoleProducts.problems.${problem}`, { value: number(value) }) }))
}
