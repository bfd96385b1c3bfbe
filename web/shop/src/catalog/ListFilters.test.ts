import { mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import CategoryTree from './CategoryTree.vue'
import texts from './i18n/en.json'
import ListFilters from './ListFilters.vue'
import { readListState } from './listState'
import type { Facets } from './useCatalog'

const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: texts } as never })
const tea = { id: 'c1', name: 'Tea', slug: 'tea', parentId: null }
const coffee = { id: 'c2', name: 'Coffee', slug: 'coffee', parentId: null }

function shown(isExact: boolean) {
  const facets: Facets = {
    categories: [{ category: { id: tea.id, name: tea.name }, count: 7 }],
    categoriesAreExact: isExact,
    inStock: 5,
    stockIsExact: isExact,
    currencyCode: 'CHF',
    minPrice: null,
    maxPrice: null,
    brands: [],
    tags: [],
    options: [],
    fields: [],
  }
  const props = { state: readListState({}), facets }
  const global = { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } }
  const page = mount(ListFilters, { props, global })
  const tree = mount(CategoryTree, { props: { ...props, categories: [tea, coffee], awaiting: false }, global })
  const departments = tree.findAll('nav li').map((department) => department.text())
  return { departments, stock: page.get('label:has([type=checkbox])').text(), price: page.get('legend').text() }
}

it('shows the number of results for each filter value', () => {
  expect(shown(true)).toEqual({
    departments: ['All categories', 'Tea7', 'Coffee0'],
    stock: 'In stock only (5)',
    price: 'Price in CHF',
  })
})

it('on a phone, cuts a long top level to the menu’s categories and links to the rest', () => {
  const categories = Array.from({ length: 20 }, (_, n) => ({ id: `c${n}`, name: `C${n}`, slug: `c${n}`, parentId: null }))
  const onPhone = (menu: string[]) =>
    mount(CategoryTree, { props: { state: readListState({}), categories, awaiting: false, menu }, global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } } })
      .findAll('li')
      .filter((row) => !row.classes('max-lg:hidden'))
      .map((row) => row.text())
  expect(onPhone(['/collections/c3', '/collections/c17'])).toEqual(['All categories', 'C3', 'C17', 'Show more'])
  expect(onPhone([])).toHaveLength(12)
})

it('shows no numbers if there are too many results to count', () => {
  expect(shown(false)).toMatchObject({ departments: ['All categories', 'Tea', 'Coffee'], stock: 'In stock only' })
})
