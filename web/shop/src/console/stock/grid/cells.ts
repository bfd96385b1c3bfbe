import { WORLD } from '@/checkout/address/countries'
import type { UserError } from '@/graphql/errors'
import type { ResultOf } from '@/graphql/tada'
import { readInteger, readMoney } from '../../parts/forms/numbers'
import { minorIn } from '../../products/bulk/repricing'
import { levelAt, MAX_UNITS, whyUncounted } from '../count'
import type { GridRowFields } from '../documents'

export type Row = ResultOf<typeof GridRowFields>

export const FIELDS = ['price', 'compareAtPrice', 'cost', 'weightGrams', 'barcode', 'tariffCode', 'originCountry'] as const
type Field = (typeof FIELDS)[number]
export const isField = (key: string): key is Field => FIELDS.includes(key as Field)

/** An unsaved cell. */
export interface Edit {
  variant: Row
  /** A field, or the id of the location that is counted. */
  key: string
  /** The saved value that staff have been shown. Only this one may be replaced. */
  seen: string
  text: string
  /** Someone else has changed the value, or deleted the variant or changed its SKU. */
  conflict?: 'changed' | 'gone'
  error?: UserError
}

export const isEditable = (variant: Row, key: string) => isField(key) || !whyUncounted(variant)

const textOf = (value: Row[Field] | undefined) => String((typeof value === 'object' ? value?.amount : value) ?? '')
export const savedText = (variant: Row, key: string) => textOf(isField(key) ? variant[key] : levelAt(variant, key).onHand)

/** A spreadsheet may format 250 as 250,00. Three zeros could be thousands, and are refused. */
export const unitsIn = (text: string) => readInteger(text.trim().replace(/[.,]00?$/, ''), 0, MAX_UNITS)

/** The value to save. Null removes it, and undefined means that the text is invalid. */
export function valueOf({ variant, key, text: typed }: Edit) {
  const text = typed.trim()
  if (text === '' && key !== 'price' && isField(key)) return null
  if (key === 'weightGrams' || !isField(key)) return unitsIn(text) ?? undefined
  // A spreadsheet shortens a long number to 4.00638E+12.
  if (key === 'barcode') return /\p{Cc}|^\d[.,]\d+E\+\d+$|.{256}/iu.test(text) ? undefined : text
  if (key === 'tariffCode') return /^\d{6,12}$/.exec(text.replace(/[.\s]/g, ''))?.[0]
  if (key === 'originCountry') return WORLD.find((code) => code === text.toUpperCase())
  return readMoney(text, variant.price.currencyCode) ?? undefined
}

/** A field that has its saved value again, or a blank count. A count that confirms the stock is still a count. */
export const isNoChange = (edit: Edit) =>
  isField(edit.key) ? valueOf(edit) !== undefined && textOf(valueOf(edit)) === edit.seen : edit.text.trim() === ''

/** Whether the compare-at price is above the price, as both will be saved. True if either is no amount. */
export const isReduction = ({ price: { currencyCode } }: Row, price: string, compareAtPrice: string) =>
  (minorIn(currencyCode, compareAtPrice) ?? Infinity) > (minorIn(currencyCode, price) ?? -1)

/** Each counted variant's available stock after the count, by its id. Only the `online` locations add to it. */
export function availableAfter(edits: readonly Edit[], online: readonly string[]): Map<string, number> {
  const available = new Map<string, number>()
  for (const { variant, key, text } of edits) {
    const { onHand } = levelAt(variant, key)
    const change = online.includes(key) ? (unitsIn(text) ?? onHand) - onHand : 0
    available.set(variant.id, (available.get(variant.id) ?? variant.stock?.available ?? 0) + change)
  }
  return available
}
