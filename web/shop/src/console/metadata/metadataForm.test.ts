import { expect, it } from 'vitest'
import { LIMITS, changesOf, formOf, problemOf, rowsOf } from './metadataForm'

const entry = (key: string, value = 'x') => ({ key, value })
const entries = (count: number, value = 'x') => Array.from({ length: count }, (_, index) => entry(String(index), value))

it('sends only changed keys, and removes the old key of a renamed entry', () => {
  const saved = [entry('kept'), entry('changed'), entry('removed'), entry('old')]
  const rows = [entry('kept'), entry('changed', ''), entry('new'), entry('', '')]
  expect(changesOf(saved, rows)).toEqual([
    { key: 'removed', value: null },
    { key: 'old', value: null },
    { key: 'changed', value: '' },
    { key: 'new', value: 'x' },
  ])
  expect(changesOf(saved, saved)).toEqual([])
})

it('accepts a list at its limits, counting characters as the server does', () => {
  expect(problemOf([...entries(LIMITS.entries), entry('', ''), entry('', '')])).toBeNull()
  expect(problemOf([entry('🍺'.repeat(LIMITS.keyLength), 'x'.repeat(LIMITS.valueLength))])).toBeNull()
})

it.each([
  ['noKey', [entry('')]],
  ['duplicate', [entry('a'), entry('a', 'y')]],
  ['longKey', [entry('k'.repeat(LIMITS.keyLength + 1))]],
  ['longValue', [entry('a', 'x'.repeat(LIMITS.valueLength + 1))]],
  ['tooMany', entries(LIMITS.entries + 1)],
])('reports %s', (name, rows) => {
  expect(problemOf(rows)?.name).toBe(name)
})

it('keeps the value of a custom field in its list', () => {
  const saved = {
    metadata: [{ key: 'both', value: '1' }],
    privateMetadata: [
      { key: 'both', value: '2' },
      { key: 'risk', value: 'high' },
    ],
  }
  const form = formOf(
    saved,
    ['both', 'risk', 'unset'].map((key) => ({ key, type: 'TEXT', label: key })),
  )
  expect(form.fields.map(({ value }) => value)).toEqual(['1', 'high', ''])
  expect({ metadata: rowsOf(form, 'metadata'), privateMetadata: rowsOf(form, 'privateMetadata') }).toEqual(saved)
})
