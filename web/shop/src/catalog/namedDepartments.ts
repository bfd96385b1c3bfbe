import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { Category } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'

/** Shorter texts match no category. */
const SHORTEST = 2
const MOST_NAMED = 3

export interface NamedDepartment {
  id: string
  name: string
  slug: string
  /** With the parent's name, because names are unique only among siblings. */
  label: string
}

const plain = (text: string) =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()

/** Whether a search matches a name as a prefix, a word or a word's suffix: "cof", "coffee beans", "Rotwein". */
export function isNamed(name: string, search: string): boolean {
  const [sought, known] = [plain(search), plain(name)]
  if (sought.length < SHORTEST || known === '') return false
  return known.startsWith(sought) || `${sought} `.includes(`${known} `)
}

/** The categories that a search matches, by their own names or by translations, which the server does not have. */
export function useNamedDepartments(categories: MaybeRefOrGetter<readonly Category[]>, search: MaybeRefOrGetter<string>) {
  const { departmentText } = useDepartmentText()
  return computed((): NamedDepartment[] => {
    const all = toValue(categories)
    const named = all.filter(({ name }) => [name, departmentText(name)].some((candidate) => isNamed(candidate, toValue(search))))
    return named.slice(0, MOST_NAMED).map(({ id, name, slug, parentId }) => {
      const parent = all.find((category) => category.id === parentId)
      return { id, name, slug, label: (parent ? `${departmentText(parent.name)} / ` : '') + departmentText(name) }
    })
  })
}
