import { lengthOf } from '@/fields/fieldValue'
import type { Field } from '@/fields/fieldValue'
import { plainEntries } from '@/ui/metadata'
import type { MetadataItem } from '@/ui/metadata'

/** The server's limits for one list. */
export const LIMITS = { entries: 50, keyLength: 100, valueLength: 2_000 } as const

export const LISTS = ['metadata', 'privateMetadata'] as const
export type ListName = (typeof LISTS)[number]

export interface MetadataChange {
  key: string
  value: string | null
}

const isFilled = ({ key, value }: MetadataItem) => key !== '' || value !== ''

/** Takes the values of custom fields out of both lists. Of a key that is in both, the private entry stays a plain row. */
export function formOf(saved: Record<ListName, readonly MetadataItem[]>, definitions: readonly Field[]) {
  const fields = definitions.map((field) => {
    const [shown, hidden] = LISTS.map((list) => saved[list].find(({ key, value }) => key === field.key && value))
    return {
      field,
      value: (shown ?? hidden)?.value ?? '',
      isPrivate: Boolean(hidden && !shown),
      isInBoth: Boolean(hidden && shown),
    }
  })
  const others = (list: ListName) =>
    plainEntries(saved[list]).filter(({ key }) => !fields.some((row) => row.field.key === key && listOf(row) === list))
  return { fields, metadata: others('metadata'), privateMetadata: others('privateMetadata') }
}

export type MetadataForm = ReturnType<typeof formOf>

const listOf = ({ isPrivate }: { isPrivate: boolean }): ListName => (isPrivate ? 'privateMetadata' : 'metadata')

/** One list of a form, including its custom fields. */
export function rowsOf(form: MetadataForm, list: ListName): MetadataItem[] {
  return [
    ...form[list],
    ...form.fields
      .filter((row) => row.value && listOf(row) === list)
      .map(({ field, value }) => ({ key: field.key, value })),
  ]
}

/** The changes that turn `saved` into `rows`. They name no other key, so they keep what an integration set meanwhile. */
export function changesOf(saved: readonly MetadataItem[], rows: readonly MetadataItem[]): MetadataChange[] {
  const before = new Map(saved.map(({ key, value }) => [key, value]))
  const after = new Map(rows.filter(isFilled).map(({ key, value }) => [key, value]))
  const removed = [...before.keys()].filter((key) => !after.has(key)).map((key) => ({ key, value: null }))
  const set = [...after].filter(([key, value]) => before.get(key) !== value).map(([key, value]) => ({ key, value }))
  return [...removed, ...set]
}

export const changesIn = (form: MetadataForm, saved: Record<ListName, readonly MetadataItem[]>) => ({
  metadata: changesOf(saved.metadata, rowsOf(form, 'metadata')),
  privateMetadata: changesOf(saved.privateMetadata, rowsOf(form, 'privateMetadata')),
})

/** The first rule that a list breaks. `name` is a text below `consoleMetadata.problems`. Empty rows are ignored. */
export function problemOf(rows: readonly MetadataItem[]): { name: string; key?: string; max?: number } | null {
  const entries = rows.filter(isFilled)
  const seen = new Set<string>()
  for (const { key, value } of entries) {
    if (key === '') return { name: 'noKey' }
    if (seen.has(key)) return { name: 'duplicate', key }
    if (lengthOf(key) > LIMITS.keyLength) return { name: 'longKey', max: LIMITS.keyLength }
    if (lengthOf(value) > LIMITS.valueLength) return { name: 'longValue', key, max: LIMITS.valueLength }
    seen.add(key)
  }
  return entries.length > LIMITS.entries ? { name: 'tooMany', max: LIMITS.entries } : null
}
