import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

/** The words that merchants never read, by the word to write instead. */
const AVOIDED = {
  en: {
    parcel: /\bpackages?\b|\bshipments?\b/i,
    unpaid: /(payment|balance) due|awaiting payment|payment pending/i,
    stock: /\binventory\b/i,
    customer: /\bshoppers?\b/i,
    'plain words': /\bsagas?\b|outbox|dead letter|compensat|idempoten|payload|\bservice:/i,
  },
  de: {
    Paket: /päckchen|packstück/i,
    unbezahlt: /zahlung (offen|ausstehend)|offene[nr]? betrag/i,
    Rücksendung: /retour|rückgabe/i,
    SKU: /artikelnummer/i,
    Bestand: /inventar/i,
    'plain words': /\bsagas?\b|outbox|dead.letter|idempoten|payload|\bservice:/i,
  },
}

/** Pages for operators and developers, words that the search understands, and the names of other software's menus. */
const EXEMPT = /^console(Messages|Webhooks|Orders\.(technical|gantt|event|delivery|saga)|Overview\.tiles|Settings\.synonyms|Move\.(shopify|woo))\b/

const entriesOf = (texts: object, path = ''): string[][] =>
  Object.entries(texts).flatMap(([key, value]) => (typeof value === 'string' ? [[path + key, value]] : entriesOf(value, `${path}${key}.`)))
// Imported translations are compiled, so read the files.
const files = readdirSync('src/console', { recursive: true, encoding: 'utf8' })

it.each(Object.entries(AVOIDED))('the console has one word per thing in %s', (language, avoided) => {
  const found = files
    .filter((file) => file.endsWith(`i18n/${language}.json`))
    .flatMap((file) => entriesOf(JSON.parse(readFileSync(`src/console/${file}`, 'utf8'))))
    .filter(([key = '']) => !EXEMPT.test(key))
    .flatMap(([key, text = '']) => Object.entries(avoided).flatMap(([word, pattern]) => (pattern.test(text.replace(/{\w+}/g, '')) ? `${key}: write "${word}" in "${text}"` : [])))
  expect(found).toEqual([])
})
