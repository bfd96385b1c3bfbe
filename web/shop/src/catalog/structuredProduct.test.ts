import { expect, it } from 'vitest'
import { structuredProduct } from './structuredProduct'
import type { Product, Variant } from './useProduct'

const ORIGIN = 'https://shop.example'
const variant: Variant = {
  id: 'v1',
  name: 'A Riesling',
  sku: 'W-1',
  barcode: '12345678',
  draft: false,
  giftCard: false,
  requiresShipping: true,
  brand: null,
  options: [],
  price: { amount: '12.90', currencyCode: 'EUR' },
  compareAtPrice: null,
  lowestPriorPrice: null,
  netPrice: null,
  unitPrice: null,
  stockQuantity: 0,
  stockPolicy: 'TRACKED',
  quantityRule: null,
  lowStockThreshold: null,
  inStock: false,
  availability: 'SOLD_OUT',
  download: false,
finalSale: false,
  imageUrl: '/pictures/w-1.svg',
  category: { id: 'c1', name: 'Wine' },
}
const product: Product = {
  id: 'g1',
  name: 'A Riesling',
  slug: 'a-riesling',
  descriptionHtml: null,
  seoTitle: null,
  seoDescription: null,
  imageAlts: [],
  swatches: [],
  images: ['/pictures/w-1.svg'],
  options: [],
  inputs: [],
  rating: null,
  variants: [variant],
}

it('states the exact price, the URL and that the product is sold out', () => {
  expect(structuredProduct(product, null, ORIGIN)).toEqual({
    '@type': 'Product',
    name: 'A Riesling',
    sku: 'W-1',
    category: 'Wine',
    image: ['https://shop.example/pictures/w-1.svg'],
    offers: {
      '@type': 'Offer',
      url: 'https://shop.example/products/a-riesling',
      price: '12.90',
      priceCurrency: 'EUR',
      availability: 'https://schema.org/OutOfStock',
      itemCondition: 'https://schema.org/NewCondition',
    },
  })
})

it('describes each published variant with its own offer', () => {
  const options = [{ name: 'Size', value: '1.5 l' }]
  const magnum: Variant = { ...variant, options, barcode: '4 006381 333931', stockPolicy: 'BACKORDER', inStock: true, availability: 'BACKORDER' }
  const group = { ...product, options: [{ name: 'Size', label: 'Size', values: ['1.5 l'], valueLabels: ['1.5 l'] }], variants: [magnum, { ...variant, draft: true }] }
  expect(structuredProduct(group, 'Dry.', ORIGIN)).toMatchObject({
    '@type': 'ProductGroup',
    description: 'Dry.',
    productGroupID: 'g1',
    variesBy: ['https://schema.org/size'],
    hasVariant: [
      {
        sku: 'W-1',
        gtin: '4006381333931',
        size: '1.5 l',
        offers: { url: 'https://shop.example/products/a-riesling?variant=v1', availability: 'https://schema.org/BackOrder' },
      },
    ],
  })
})

it('states the price with added tax and the date of a backorder, as the feed does', () => {
  const offers = [{ productId: 'v1', backorderDate: '2031-06-15', shipping: null, priceWithAddedTax: { amount: '15.48', currencyCode: 'EUR' } }]
  expect(structuredProduct(product, null, ORIGIN, offers)).toMatchObject({ offers: { price: '15.48', availabilityStarts: '2031-06-15T12:00Z' } })
})

it('has the id of the feed for a SKU with a space', () => {
  expect(structuredProduct({ ...product, variants: [{ ...variant, sku: 'W 1' }] }, null, ORIGIN)).toMatchObject({ sku: 'v1' })
})

it('omits a draft', () => {
  expect(structuredProduct({ ...product, variants: [{ ...variant, draft: true }] }, null, ORIGIN)).toBeUndefined()
})
