import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { i18n, speak } from '.'
import { CONSOLE_LOCALES, LOCALES } from './locales'

type Texts = { [key: string]: string | Texts }

// Read raw, because the build compiles them.
const written = import.meta.glob<string>('../../**/i18n/*.json', { eager: true, import: 'default', query: '?raw' })
const files = Object.fromEntries(Object.entries(written).map(([path, text]) => [path, JSON.parse(text) as Texts]))
const folders = [...new Set(Object.keys(files).map((path) => path.replace(/[^/]+$/, '')))]

function flat(texts: Texts, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(texts).flatMap(([key, value]) =>
      typeof value === 'string' ? [[`${prefix}${key}`, value] as const] : [...flat(value, `${prefix}${key}.`)],
    ),
  )
}

/** "Store" remains as a verb, and in "store credit". */
const REJECTED =
  /\b(colors?|cancel(ed|ing)|catalogs?|center|gray|fulfillment|(authori|organi|customi|personali)z\w+|e-mail|tax id|(?<!can |to )store(?! credit| your))\b/i

const placeholders = (text: string) => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort()

describe.each(folders)('the texts in %s', (folder) => {
  const read = (locale: string) => flat(files[`${folder}${locale}.json`] ?? {})
  const en = read('en')

  it('are nested under their domain’s name', () => {
    const names = new Set([...en.keys()].map((key) => key.split('.')[0]))
    expect(names.size).toBeLessThanOrEqual(1)
  })

  it('use British spelling and the manual’s terms', () => {
    // Synonyms are searched, not shown, and list other spellings on purpose.
    expect([...en].filter(([key, text]) => !key.startsWith('consoleSettings.synonyms.') && REJECTED.test(text.replace(/\{\w+\}|Online Store >/g, '')))).toEqual([])
  })

  it.each(folder.includes('/console/') ? CONSOLE_LOCALES : LOCALES)('are complete in %s, with the same placeholders', (locale) => {
    const shapes = (texts: Map<string, string>) => Object.fromEntries([...texts].map(([key, text]) => [key, placeholders(text)]))
    const texts = read(locale)
    expect(shapes(texts)).toEqual(shapes(en))
    expect([...texts].filter(([, text]) => !text.trim())).toEqual([])
  })
})

it('the storefront has the same languages as the server', () => {
  const names = readdirSync(join(import.meta.dirname, '../../../../../crates/domain/languages'))
  expect(LOCALES.map((locale) => `${locale}.json`).sort()).toEqual(names.sort())
})

it('a language loads when it is first used, and follows its own plural rules', async () => {
  const counted = (key: string) => [0, 1, 2].map((count) => i18n.global.t(key, count))
  await speak('en')
  expect(counted('catalog.list.total')).toEqual(['0 products', '1 product', '2 products'])
  expect(i18n.global.availableLocales).toEqual(['en'])
  await speak('fr')
  expect(counted('catalog.list.total')).toEqual(['0 produit', '1 produit', '2 produits'])
  expect(counted('app.cart')).toEqual(['Panier, vide', 'Panier, 1 article', 'Panier, 2 articles'])
})
