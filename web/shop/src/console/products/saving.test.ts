import { expect, it, vi } from 'vitest'
import { shallowRef } from 'vue'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { variant } from './bulk/testVariant'
import { emptyForm } from './productForm'
import type { Product } from './productForm'
import { useNewProduct } from './useNewProduct'
import { useProductEditor } from './useProductEditor'
import type { VariantRow } from './useProducts'
import { useSavedOptions } from './useSavedOptions'
import { useVariantCells } from './useVariantCells'

type Input = MockRequest['variables']
const refusal = (code: string) => [{ code, field: null, message: '' }]

function newProduct(create: (input: Input) => object | undefined = () => undefined) {
  const sent: Input[] = []
  const { used } = onTestPage(useNewProduct, ({ operationName, variables: { input } }) => {
    sent.push(input)
    if (operationName !== 'CreateProduct') return { updateProductGroup: { group: { id: 'g' }, userErrors: [] } }
    return { createProduct: create(input) ?? { product: { id: 'p', groupId: 'g' }, userErrors: [] } }
  })
  Object.assign(used.form.value, { name: 'Mug', price: '5', currencyCode: 'EUR' })
  return { ...used, sent }
}

it('numbers a proposed SKU that is taken, and repeats the same request after a lost response', async () => {
  const { save, sent } = newProduct(({ sku }) => {
    if (sku === 'MUG') return { product: null, userErrors: refusal('SKU_ALREADY_EXISTS') }
    if (sent.length === 2) throw new Error('lost')
    return undefined
  })
  expect([await save(), await save()]).toEqual([false, true])
  expect(sent.map(({ sku }) => sku)).toEqual(['MUG', 'MUG-2', 'MUG-2'])
  expect(sent[2]).toEqual(sent[1])
})

it('creates a product once, and publishes it after its other parts', async () => {
  const { form, save, sent } = newProduct()
  form.value.manufacturer = 'Clay Ltd'
  expect(await save(async () => false)).toBe(false)
  expect(sent).toMatchObject([{ sku: 'MUG', draft: true }])
  form.value.brand = 'Clay'
  expect(await save(async () => true)).toBe(true)
  expect(sent.slice(1)).toEqual([{ id: 'g', draft: false, brand: 'Clay', manufacturer: 'Clay Ltd', idempotencyKey: expect.any(String) }])
})

it('publishes a new product only when all its variants exist', async () => {
  const { options, save, sent } = newProduct()
  options.value = [{ name: 'Size', values: ['S', 'L'] }]
  expect(await save()).toBe(true)
  expect(sent.map(({ draft }) => draft)).toEqual([true, true, false])
})

it('publishes a saved draft only after its other parts', async () => {
  const group = { id: 'g', name: 'Mug', version: 1, draftCount: 2, variantCount: 2, images: [], imageAlts: [], swatches: [], relatedGroups: [] }
  const product = { id: 'p', tags: [], categories: [], group: { ...group, slug: 'mug' } } as unknown as Product
  const sent: Input[] = []
  const { used } = onTestPage(
    () => useProductEditor(() => product, 'group', async () => product),
    ({ variables: { input } }) => {
      sent.push(input)
      return { updateProductGroup: { group: { id: 'g' }, userErrors: [] } }
    },
  )
  used.form.value.status = 'active'
  expect([await used.save(async () => false), sent.length]).toEqual([false, 0])
  expect(await used.save(async () => Boolean(product.group.version++))).toBe(true)
  expect(sent).toMatchObject([{ draft: false, expectedVersion: 2 }])
})

it('adds an option and its variants once, although both responses are lost', async () => {
  const group = { id: 'g', name: 'Mug', version: 1, options: [] as object[], imageAlts: [], swatches: [], relatedGroups: [] }
  const product = { ...variant('mug'), id: 'p', options: [] as object[], tags: [], categories: [], group }
  const variants = [product]
  const saved = shallowRef(structuredClone(variants) as unknown as VariantRow[])
  const sent: Input[] = []
  const { used } = onTestPage(
    () => useSavedOptions(() => structuredClone(product) as unknown as Product, () => saved.value, () => ({ ...emptyForm(''), name: 'Mug' })),
    ({ operationName, variables: { input } }) => {
      if (operationName === 'ProductForm') return { product }
      if (operationName === 'VariantTable') return { productGroup: { id: 'g', variants: (saved.value = structuredClone(variants) as unknown as VariantRow[]) } }
      sent.push(input)
      if (operationName === 'CreateProduct') variants.push({ ...product, options: input.options })
      else group.options = product.options = input.options
      if (sent.length < 3) throw new Error('lost')
      return { createProduct: { product: { id: 'q', groupId: 'g' }, userErrors: [] } }
    },
  )
  used.options.value.push({ name: 'Colour', values: ['White', 'Orange', 'Navy'] })
  for (const isLeft of [true, true, false]) {
    await used.part.save({ groupId: 'g', ids: ['p'] })
    expect(used.part.changeCount() > 0).toBe(isLeft)
  }
  expect(sent).toMatchObject([{ options: [{ name: 'Colour', value: 'White' }] }, { sku: 'MUG-ORANGE' }, { sku: 'MUG-NAVY' }])
})

async function table(code?: string) {
  const stock = { committed: 2, available: 3, levels: [{ locationId: 'main', onHand: 5 }, { locationId: 'shop', onHand: 1 }] }
  const server = { ...variant('mug'), stock }
  const items: Input[] = []
  const { used } = onTestPage(
    () => useVariantCells('g', () => undefined),
    ({ operationName, variables }) => {
      if (operationName === 'GroupVariants') return { productGroup: { id: 'g', variants: [server] } }
      items.push(...variables.input.items)
      return { updateProductsBySku: { results: [{ sku: 'mug', userErrors: code ? refusal(code) : [] }], userErrors: [] } }
    },
    [createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })],
  )
  await vi.waitUntil(() => used.rowFor('mug'))
  return { ...used, server, items, save: () => used.part.save({ groupId: 'g', ids: [] }) }
}

it('saves a count against the figure that was shown, and keeps the price if it is refused', async () => {
  const { edit, locationId, server, items, save, rowFor } = await table('STOCK_CHANGED')
  locationId.value = 'shop'
  edit('mug', 'stock', '7')
  edit('mug', 'price', '12')
  server.version = 2
  server.stock.levels[1] = { locationId: 'shop', onHand: 0 }
  await save()
  expect(items).toEqual([{ sku: 'mug', expectedVersion: 2, price: { amount: '12', currencyCode: 'EUR' }, onHand: 7, expectedOnHand: 1, locationId: 'shop' }])
  expect(rowFor('mug')).toMatchObject({ cells: { price: '12', stock: '0' }, error: { code: 'STOCK_CHANGED' } })
})

it.each([
  { theirs: '11.00', versions: [1] },
  { theirs: '12.00', versions: [] },
])('does not overwrite a price that became $theirs meanwhile', async ({ theirs, versions }) => {
  const { edit, server, items, save } = await table()
  edit('mug', 'price', '12')
  Object.assign(server, variant('mug', theirs), { version: 2 })
  await save()
  expect(items.map(({ expectedVersion }) => expectedVersion)).toEqual(versions)
})
