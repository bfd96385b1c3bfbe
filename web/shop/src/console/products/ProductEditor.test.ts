import { Client, fetchExchange } from '@urql/core'
import urql from '@urql/vue'
import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { createI18n } from 'vue-i18n'
import { createMemoryHistory, createRouter, RouterView } from 'vue-router'
import type { MockRequest } from '@/graphql/onTestPage'
import messages from './i18n/en.json'
import ProductEditor from './ProductEditor.vue'

vi.mock('@/account/useSession', () => ({ useSession: () => ({ can: () => true }) }))
vi.mock('@/app/download', () => ({ useDownload: () => ({}) }))
vi.mock('../parts/files/useChunks', () => ({ useChunks: () => ({ isLeft: () => false }) }))
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add: () => {} }) }))

const until = (isTrue: () => boolean) => vi.waitUntil(isTrue, 5_000)

it('keeps the inputs of a new product if they are refused, and sends only them again', async () => {
  const mutations: string[] = []
  function respond({ operationName, variables: { input } }: MockRequest) {
    if (input) mutations.push(operationName)
    if (operationName === 'CreateProduct') return { createProduct: { product: { id: 'p', groupId: 'g' }, userErrors: [] } }
    if (operationName === 'UpdateProductGroup') return { updateProductGroup: { group: { id: 'g' }, userErrors: [] } }
    if (operationName !== 'SetProductInputs') return {}
    return { setProductInputs: mutations.length > 2 ? { group: { inputs: input.inputs }, userErrors: [] } : { group: null, userErrors: [{ code: 'X', message: 'No' }] } }
  }
  const client = new Client({ url: 'http://shop.example/graphql', preferGetMethod: false, exchanges: [fetchExchange], fetch: async (_, init) => Response.json({ data: respond(JSON.parse(String(init?.body))) }) })
  const routes = [
    { path: '/', component: { render: () => h(ProductEditor, { scope: 'simple' }) } },
    { path: '/:id', name: 'console-product', component: { render: () => null } },
  ]
  const router = createRouter({ history: createMemoryHistory(), routes })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: messages }, missingWarn: false, fallbackWarn: false })
  const stubs = { CheckboxIndicator: true, DescriptionField: true, ImagesField: true, CategoryPicker: true, SellingFields: true, UIcon: true }
  const page = mount(RouterView, { global: { plugins: [router, i18n, [urql, client]], stubs } })
  await until(() => page.find('form').exists())

  await page.get('[name=name]').setValue('Mug')
  await page.get('[name=price]').setValue('5')
  await page.findAll('button').find((button) => button.text() === 'Add input')?.trigger('click')
  await page.get('form').trigger('submit')
  await until(() => page.text().includes('Enter a value.'))
  expect(page.findAll('details[open] h2').map((heading) => heading.text())).toEqual(['Personalisation'])
  await page.get('[role=group][aria-label="Add input"] input').setValue('Engraving')
  await page.get('form').trigger('submit')
  await until(() => page.text().includes('Not saved: Product details, Personalisation.'))
  await page.get('form').trigger('submit')
  await until(() => router.currentRoute.value.path === '/p')
  expect(mutations).toEqual(['CreateProduct', 'SetProductInputs', 'SetProductInputs', 'UpdateProductGroup'])
}, 20_000)
