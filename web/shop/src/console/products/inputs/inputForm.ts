import type { ResultOf } from '@/graphql/tada'
import { readInteger, readMoney, typedIn } from '../../parts/forms/numbers'
import type { InputsQuery } from './documents'

export type Input = NonNullable<NonNullable<ResultOf<typeof InputsQuery>['product']>['group']>['inputs'][number]
export type Row = ReturnType<typeof rowOf>

export const rowOf = (input: Partial<Input>, locale: string) => ({
  key: input.key ?? '',
  label: input.label ?? '',
  type: input.type ?? 'TEXT',
  required: input.required ?? false,
  maxLength: String(input.maxLength ?? ''),
  min: input.min ?? '',
  max: input.max ?? '',
  choices: input.choices?.join('\n') ?? '',
  surcharge: typedIn(locale, input.surcharge?.amount),
})

/** A row as the API takes it, with null for an invalid number. A new input gets its key from its label. */
export function inputOf({ key, label, type, required, maxLength, min, max, choices, surcharge }: Row, currency: string) {
  const bound = (text: string) => (type === 'NUMBER' && text.trim().replace(',', '.')) || undefined
  return {
    key: key || label.trim().toLowerCase().replace(/\s+/g, '_'),
    label: label.trim(),
    type,
    required,
    maxLength: type === 'TEXT' && maxLength.trim() ? readInteger(maxLength, 1, 2_000) : undefined,
    min: bound(min),
    max: bound(max),
    choices: type === 'CHOICE' ? [...new Set(choices.split('\n').flatMap((line) => line.trim() || []))] : undefined,
    surcharge: surcharge.trim() ? readMoney(surcharge, currency) : undefined,
  }
}
