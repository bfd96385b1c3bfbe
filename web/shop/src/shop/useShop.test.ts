import { stringifyDocument } from '@urql/core'
import { stripIgnoredCharacters } from 'graphql'
import { afterEach, expect, it, vi } from 'vitest'
import { ShopQuery, SellingQuery } from './documents'
import { SHOP_QUERY, SELLING_QUERY } from './load'
import { setShop, useShop } from './useShop'

const { shop, refresh } = useShop()
const respond = (settings: object) => vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ data: { shop: settings } })))
afterEach(() => vi.unstubAllGlobals())

it('the head start sends the typed documents', () => {
  const texts = [stringifyDocument(ShopQuery), stringifyDocument(SellingQuery)].map((text) => stripIgnoredCharacters(text))
  expect([SHOP_QUERY, SELLING_QUERY]).toEqual(texts)
})

it('a failed refresh keeps the settings', async () => {
  setShop({ name: 'Acme' })
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('offline')))
  await refresh()
  expect(shop.value.name).toBe('Acme')
})

it('a time zone that the browser does not know is not used', async () => {
  respond({ name: 'Mars Market', timeZone: 'Mars/Olympus' })
  await refresh()
  expect(shop.value).toMatchObject({ name: 'Mars Market', timeZone: 'UTC' })
})
