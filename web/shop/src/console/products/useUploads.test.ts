import { flushPromises } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import shell from '../i18n/en.json'
import products from './i18n/en.json'
import { useUploads } from './useUploads'

// A browser without a screen draws nothing: what is called a picture is one.
vi.mock('./picture', () => ({
  shrink: (file: File) => Promise.resolve(file.name.endsWith('.png') ? file : null),
  toBase64: (file: File) => Promise.resolve(file.name),
}))

const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: { ...shell, ...products } } as never })

/** A page with pictures, in front of a shop that refuses `large.png` and takes until `answer` is called. */
function uploading() {
  const taken: string[] = []
  let answer: () => void = () => undefined
  const answered = new Promise<void>((resolve) => (answer = resolve))
  const { used } = onTestPage(
    () => useUploads((url) => taken.push(url)),
    async ({ variables }) => {
      await answered
      const name = variables.input.contentBase64
      const refusal = { code: 'PICTURE_TOO_LARGE', field: null, message: '' }
      return { uploadPicture: name === 'large.png' ? { url: null, userErrors: [refusal] } : { url: name, userErrors: [] } }
    },
    [i18n],
  )
  const add = (...names: string[]) => used.add(names.map((name) => new File([name], name)))
  return { ...used, add, taken, answer }
}

it('pictures that are dropped during an upload come after it, and those that fail are named', async () => {
  const { add, taken, answer, uploading: waiting, failures } = uploading()
  add('notes.txt', 'large.png', 'a.png')
  await flushPromises()
  add('b.png')
  expect(waiting.value).toBe(3)
  answer()
  await vi.waitUntil(() => waiting.value === 0)
  expect(taken).toEqual(['a.png', 'b.png'])
  expect(failures.value).toEqual([
    '“notes.txt” is not an image that this browser can read.',
    '“large.png” was not uploaded. This image is too large.',
  ])

  add('c.png')
  expect(failures.value).toEqual([])
})
