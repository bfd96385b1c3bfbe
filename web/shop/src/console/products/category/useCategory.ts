import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFreshQuery } from '../../parts/data/useFreshQuery'
import { splitErrors } from '../../parts/forms/problems'
import { useProductTable } from '../useProducts'
import type { ProductRow } from '../useProducts'
import { changesOf, formOf } from './categoryForm'
import type { Category, CategoryForm } from './categoryForm'
import { CategoryFormQuery, UpdateCategoryMutation } from './documents'

const PAGE_SIZE = 50

export function useCategory(id: () => string) {
  const { data, ...query } = useFreshQuery({ query: CategoryFormQuery, variables: () => ({ id: id() }), requestPolicy: 'network-only' })
  return { ...query, category: computed(() => data.value?.category) }
}

/** A category has no version, so the form sends only its changes and leaves those of others in place. */
export function useCategoryEditor(category: () => Category) {
  const { run, pending, userErrors, fault } = useAction(UpdateCategoryMutation)
  const form = ref(formOf(category()))
  const saved = computed(() => formOf(category()))
  const changes = computed(() => changesOf(form.value, saved.value))

  /** Shows `newer`, with what was edited since `before`. */
  function rebase(newer: Category, before: CategoryForm) {
    form.value = { ...formOf(newer), ...Object.fromEntries(changesOf(form.value, before).map(({ field }) => [field, form.value[field]])) }
  }
  watch(saved, (_, before) => rebase(category(), before))

  /** Returns whether the changes were saved. */
  async function save() {
    const sent: CategoryForm = JSON.parse(JSON.stringify(form.value))
    const payload = await run(Object.assign({ id: category().id }, ...changes.value.map(({ input }) => input)))
    if (payload?.category) rebase(payload.category, sent)
    return payload !== null
  }

  return {
    form,
    saved,
    changeCount: computed(() => changes.value.length),
    errors: computed(() => splitErrors(userErrors.value, ['name', 'slug', 'description', 'imageUrl'])),
    pending,
    fault,
    save,
    discard: () => void (form.value = formOf(category())),
  }
}

/** The first products of a category, with their groups' ids. `more` appends a page. Without `sort`, they are in the saved order. */
export function useMembers(categoryId: string, sort: () => Exclude<Category['sort'], 'MANUAL'>) {
  const earlier = shallowRef<{ rows: ProductRow[]; after?: string | null }>({ rows: [] })
  watch(sort, () => (earlier.value = { rows: [] }), { flush: 'sync' })
  const page = useProductTable(() => ({ first: PAGE_SIZE, after: earlier.value.after, sort: sort(), filter: { categoryId, grouped: true, includeDrafts: true } }))
  // While a page loads, `products` is still the previous one.
  const rows = computed(() => [...new Map([...earlier.value.rows, ...page.products.value].map((row) => [row.group.id, row])).values()])
  return {
    ...page,
    members: computed(() => rows.value.map(({ group, imageUrl }) => ({ ...group, imageUrl }))),
    more: () => void (earlier.value = { rows: rows.value, after: page.next.value }),
  }
}
