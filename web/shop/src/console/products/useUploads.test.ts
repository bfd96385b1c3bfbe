import { flushPromises } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import { sessionKey } from '@/graphql/session'
import shell from '../i18n/en.json'
import products from './i18n/en.json'
import { useUploads } from './useUploads'

const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: { ...shell, ...products } } as never })
afterEach(() => vi.unstubAllGlobals())

/** A page in front of a shop that refuses `large.png`, drops `lost.png`, and responds once `respond` is called. */
function uploading() {
  const taken: string[] = []
  let respond: () => void = () => undefined
  const responding = new Promise<void>((resolve) => (respond = resolve))
  vi.stubGlobal('createImageBitmap', (file: File) => (file.name.endsWith('.png') ? Promise.resolve({ close() {} }) : Promise.reject(new Error())))
  vi.stubGlobal('fetch', async (_: string, { body }: { body: File }) => {
    await responding
    if (body.name === 'lost.png') throw new TypeError()
    return Response.json({ url: body.name }, { status: body.name === 'large.png' ? 413 : 201 })
  })
  const { used } = onTestPage(
    () => useUploads((url) => taken.push(url)),
    () => null,
    [i18n, (app) => app.provide(sessionKey, { token: () => 'token' } as never)],
  )
  const add = (...names: string[]) => used.add(names.map((name) => new File([name], name)))
  return { ...used, add, taken, respond }
}

it('images that are dropped during an upload come after it, and those that fail are named', async () => {
  const { add, taken, respond, uploading: waiting, failures } = uploading()
  add('notes.txt', 'large.png', 'lost.png', 'a.png')
  await flushPromises()
  add('b.png')
  expect(waiting.value).toBe(4)
  respond()
  await vi.waitUntil(() => waiting.value === 0)
  expect(taken).toEqual(['a.png', 'b.png'])
  expect(failures.value).toEqual([
    '“notes.txt” was not uploaded. Use a JPEG, PNG, WebP, GIF or AVIF image.',
    '“large.png” was not uploaded. An image can have up to 25 MB and 110 megapixels.',
    '“lost.png” was not uploaded. Check your connection and try again.',
  ])

  add('c.png')
  expect(failures.value).toEqual([])
  await vi.waitUntil(() => waiting.value === 0)
})
