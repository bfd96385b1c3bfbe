import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { createMemoryHistory, createRouter, RouterLink } from 'vue-router'
import en from '@/app/i18n/en'
import { setShop } from '@/shop/useShop'
import type { Section } from './documents'
import { loadKinds } from './kinds'
import SectionList from './SectionList.vue'

const component = { render: () => null }
const routes = [{ path: '/products', component }, { path: '/:unknown(.*)*', name: 'not-found', component }]
const BLANK = { hidden: false, mirrored: false, productIds: [], questions: [], images: [], reviews: [], posts: [], products: [], categories: [] }

function show(sections: Partial<Section>[], props = {}) {
  setShop({ name: 'Acme' })
  const plugins = [createI18n({ legacy: false, locale: 'en', messages: { en } as never }), createRouter({ history: createMemoryHistory(), routes })]
  return mount(SectionList, { props: { sections: sections.map((section) => ({ ...BLANK, ...section }) as Section), ...props }, global: { plugins, stubs: { Icon: true } } })
}

const hero = (heading: string): Partial<Section> => ({ kind: 'HERO', heading })

it.each<[Partial<Section>[], string]>([
  [[], 'Acme'],
  [[hero('<b>One'), hero('Two')], '<b>One'],
  [[{ kind: 'FAQ' }, hero('One')], 'Acme'],
  [[{ ...hero('One'), hidden: true }, hero('Two')], 'Two'],
])('%j has one h1, %s, unless the page has its own', (sections, heading) => {
  expect(show(sections).findAll('h1').map((found) => found.text())).toEqual([heading])
  expect(show(sections, { titled: true }).find('h1').exists()).toBe(false)
})

it.each([
  ['/products?tag=new', true],
  ['/old/news', false],
  ['https://shop.example/products', false],
])('a link to %s stays in the app: %s', (url, isInApp) => {
  const page = show([{ kind: 'HERO', link: { title: 'Go', url } }])
  expect([page.get('a').attributes('href'), page.findComponent(RouterLink).exists()]).toEqual([url, isInApp])
})

it('shows nothing below a kind that is loading, and leaves out sections without content', async () => {
  const images = [{ url: '/pictures/a.png', alt: 'Leaves', caption: 'First flush', linkUrl: '/products' }]
  const page = show([{ kind: 'GALLERY', images }, { kind: 'LOGOS' }, { kind: 'REVIEWS' }, { kind: 'LATEST_POSTS' }, hero('Below')], { titled: true })
  expect(page.text()).toBe('')
  await loadKinds()
  await page.vm.$nextTick()
  expect(page.findAll('section').map((found) => found.text())).toEqual(['First flush', 'Below'])
  expect(page.get('a[href="/products"] img').attributes('alt')).toBe('Leaves')
})

it('crops a hero around its focal point', () => {
  const page = show([{ kind: 'HERO', imageUrl: '/pictures/a.png', focalPoint: { x: 10, y: 90 } }])
  expect(page.get('img').attributes('style')).toContain('object-position: 10% 90%')
})
