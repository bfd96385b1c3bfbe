import { mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import texts from './i18n/en.json'
import ListFilters from './ListFilters.vue'
import { readListState } from './listState'
import SubcategoryLinks from './SubcategoryLinks.vue'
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
  const tree = mount(SubcategoryLinks, { props: { ...props, categories: [tea, coffee, { ...tea, id: 'c3', parentId: tea.id }] }, global })
  const departments = tree.findAll('nav li').map((department) => department.text())
  return { departments, stock: page.get('label:has([type=checkbox])').text(), price: page.get('legend').text() }
}

it('shows the number of results for each filter value, and no category without any', () => {
  expect(shown(true)).toEqual({
    departments: ['Tea'],
    stock: 'In stock only (5)',
    price: 'Price in CHF',
  })
})

it('shows no numbers if there are too many results to count', () => {
  expect(shown(false)).toMatchObject({ departments: ['Tea', 'Coffee'], stock: 'In stock only' })
})
