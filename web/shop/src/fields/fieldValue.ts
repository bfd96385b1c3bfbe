import { ref } from 'vue'
import { addBundle, i18n } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'
import { numberFormat, regionOf } from '@/ui/numberFormat'

/** A custom field or a shopper's input. */
export interface Field {
  key: string
  type: string
  label: string
  required?: boolean
  maxLength?: number | null
  min?: string | null
  max?: string | null
  choices?: readonly string[]
  choiceLabels?: readonly string[]
  /** Set only at checkout: staff may choose any day. */
  earliestDate?: string | null
  closedWeekdays?: readonly string[]
}

export const WEEKDAYS = ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY', 'SUNDAY'] as const

/** A weekday's name in the page's language. 1 January 2024 was a Monday. */
export const weekdayName = (weekday: string) =>
  new Date(2024, 0, 1 + WEEKDAYS.findIndex((day) => day === weekday)).toLocaleDateString(i18n.global.locale.value, { weekday: 'long' })

// The product page does not load these texts with its route, and adding texts alone renders nothing again.
const hasTexts = ref(i18n.global.te('checkout.customFields.true'))
if (!hasTexts.value) void addBundle(checkoutTexts).then(() => (hasTexts.value = true))

const text = (name: string, limit?: string | number) =>
  hasTexts.value ? i18n.global.t(`checkout.customFields.${name}`, { limit }) : '…'

const FORMATS: Record<string, (value: string) => boolean> = {
  NUMBER: (value) => /^-?\d+(\.\d+)?$/.test(value),
  BOOLEAN: (value) => value === 'true' || value === 'false',
  DATE: (value) => new Date(value).toJSON() === `${value}T00:00:00.000Z` && value.length === 10,
  PAGE: (value) => /^[a-z\d-]+$/.test(value),
}

/** The sentence that names a date field's closed weekdays, if it has any. */
export function closedText({ closedWeekdays = [] }: Field) {
  const names = WEEKDAYS.filter((day) => closedWeekdays.includes(day)).map(weekdayName)
  return names.length > 0 ? text('closed', names.join(', ')) : undefined
}

/** The length as the server counts it: code points, with CR LF as one. */
export const lengthOf = (value: string) => [...value.replaceAll('\r\n', '\n')].length

/** The message for a value that the server would refuse. */
export function fieldProblem(field: Field, value: string): string | undefined {
  const { type, required, maxLength, min, max, choices, earliestDate, closedWeekdays } = field
  const limit = maxLength ?? 2_000
  if (required && (type === 'BOOLEAN' ? value !== 'true' : !value.trim())) return text('required')
  if (value === '') return undefined
  if (lengthOf(value) > limit) return text('maxLength', limit)
  if (FORMATS[type]?.(value) === false || (choices?.length && !choices.includes(value)))
    return text(['NUMBER', 'DATE'].includes(type) ? type : 'CHOICE')
  if (earliestDate && value < earliestDate) return text('earliest', fieldText(type, earliestDate))
  if (closedWeekdays?.includes(WEEKDAYS.at(new Date(value).getUTCDay() - 1) ?? '') && type === 'DATE') return closedText(field)
  if (min && Number(value) < Number(min)) return text('min', min)
  return max && Number(value) > Number(max) ? text('max', max) : undefined
}

/** A value in the page's language. Numbers are not grouped, because they may be years. */
export function fieldText(type: string, value: string): string {
  const region = regionOf(i18n.global.locale.value)
  if (!FORMATS[type]?.(value)) return value
  if (type === 'DATE') return new Date(value).toLocaleDateString(region, { dateStyle: 'long', timeZone: 'UTC' })
  if (type === 'NUMBER')
    return numberFormat(region, { maximumFractionDigits: 20, useGrouping: false }).format(value as `${number}`)
  return type === 'BOOLEAN' ? text(value) : value
}
