import type { UserError } from '@/graphql/errors'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { readPositiveMoney } from '../parts/forms/numbers'
import type { SaveSettingsMutation, SettingsFields } from './documents'

export type Settings = ResultOf<typeof SettingsFields>
type SettingsInput = VariablesOf<typeof SaveSettingsMutation>['input']

const MAX_RETURN_DAYS = 365

/** The settings as the form edits them. Each key is the field's path in `UpdateShopInput`. */
export function formOf({ seller, home, passwordPage, bankTransfer, cashOnDelivery, invoices, returns, ...shop }: Settings) {
  return {
    name: shop.name,
    currency: shop.currency,
    languages: shop.languages.join(),
    locale: shop.locale ?? '',
    timeZone: shop.timeZone,
    'seller.company': seller.company ?? '',
    'seller.line1': seller.line1 ?? '',
    'seller.line2': seller.line2 ?? '',
    'seller.city': seller.city ?? '',
    'seller.regionCode': seller.regionCode ?? '',
    'seller.postalCode': seller.postalCode ?? '',
    'seller.countryCode': seller.countryCode ?? '',
    'seller.email': seller.email ?? '',
    'seller.phone': seller.phone ?? '',
    'seller.vatId': seller.vatId ?? '',
    'seller.registration': seller.registration ?? '',
    'home.text': home.text ?? '',
    'tracking.googleAnalyticsId': shop.tracking.googleAnalyticsId ?? '',
    'tracking.googleAdsId': shop.tracking.googleAdsId ?? '',
    'tracking.metaPixelId': shop.tracking.metaPixelId ?? '',
    'tracking.plausibleDomain': shop.tracking.plausibleDomain ?? '',
    'filters.limitTags': shop.filters.limitTags,
    'filters.tags': shop.filters.tags.join('\n'),
    'filters.hidden': shop.filters.hidden.join('\n'),
    'passwordPage.enabled': passwordPage.enabled,
    'passwordPage.password': passwordPage.password ?? '',
    'passwordPage.message': passwordPage.message ?? '',
    'bankTransfer.enabled': bankTransfer.enabled,
    'bankTransfer.days': String(bankTransfer.days),
    'bankTransfer.instructions': bankTransfer.instructions ?? '',
    'cashOnDelivery.enabled': cashOnDelivery.enabled,
    'cashOnDelivery.countryCodes': cashOnDelivery.countryCodes.join(),
    'cashOnDelivery.maxTotal': cashOnDelivery.maxTotal?.amount ?? '',
    payAtPickup: shop.payAtPickup,
    stripeDashboardMethods: shop.stripeDashboardMethods,
    chargeAtShipping: shop.chargeAtShipping,
    minimumOrderValue: shop.minimumOrderValue?.amount ?? '',
    maxOpenOrders: String(shop.maxOpenOrders),
    'invoices.timing': invoices.timing as string,
    'invoices.invoicePrefix': invoices.invoicePrefix,
    'invoices.creditNotePrefix': invoices.creditNotePrefix,
    'invoices.footer': invoices.footer ?? '',
    'reviews.enabled': shop.reviews.enabled,
    'reviews.invite': shop.reviews.invite,
    'reviews.invitationDays': String(shop.reviews.invitationDays),
    'reminders.abandonedCheckout': shop.reminders.abandonedCheckout,
    'reminders.delayMinutes': String(shop.reminders.delayMinutes),
    'reminders.backInStock': shop.reminders.backInStock,
    'returns.days': String(returns.days),
    'returns.instructions': returns.instructions,
    notificationEmails: (shop.notificationEmails ?? []).join(', '),
    lowStockThreshold: String(shop.lowStockThreshold),
    backorderDays: String(shop.backorderDays),
    withdrawalForm: shop.withdrawalForm,
    reverseCharge: shop.reverseCharge,
  }
}

export type SettingsForm = ReturnType<typeof formOf>
type Field = keyof SettingsForm

const AMOUNTS: readonly Field[] = ['cashOnDelivery.maxTotal', 'minimumOrderValue']
const NUMBERS: readonly Field[] = ['bankTransfer.days', 'returns.days', 'reviews.invitationDays', 'reminders.delayMinutes', 'maxOpenOrders', 'lowStockThreshold', 'backorderDays']
const LISTS: readonly Field[] = ['languages', 'notificationEmails', 'cashOnDelivery.countryCodes']

export const changedFields = (form: SettingsForm, saved: SettingsForm) =>
  (Object.keys(form) as Field[]).filter((field) => String(form[field]) !== String(saved[field]))

/** The newer settings with the edits that `form` has over `before`. */
export const rebase = (form: SettingsForm, before: SettingsForm, newer: SettingsForm): SettingsForm => ({
  ...newer,
  ...Object.fromEntries(changedFields(form, before).map((field) => [field, form[field]])),
})

function valueOf(form: SettingsForm, field: Field) {
  const value = form[field]
  if (typeof value !== 'string') return value
  if (AMOUNTS.includes(field)) return readPositiveMoney(value, form.currency)
  if (field.startsWith('filters.')) return value.split('\n').map((line) => line.trim()).filter(Boolean)
  if (NUMBERS.includes(field)) return Number(value)
  return LISTS.includes(field) ? value.split(/[\s,;]+/).filter(Boolean) : value.trim()
}

/** Only the changed fields, so that the others keep following their defaults. */
export function inputOf(form: SettingsForm, saved: SettingsForm): SettingsInput {
  const input: Record<string, unknown> = {}
  // Amounts are in the shop's currency, and follow a change of it.
  const following = AMOUNTS.filter((field) => form.currency !== saved.currency && form[field])
  for (const field of [...changedFields(form, saved), ...following]) {
    const [outer = '', inner] = field.split('.')
    const value = valueOf(form, field)
    input[outer] = inner ? { ...(input[outer] as object | undefined), [inner]: value } : value
  }
  return input as SettingsInput
}

/** What the form checks before it sends, with keys below `consoleSettings.problems`. The server checks the rest. */
export function problemsOf(form: SettingsForm): { name: Field; problem: string }[] {
  const checks: [Field, string, boolean][] = [
    ['name', 'name', form.name.trim() === ''],
    ['bankTransfer.instructions', 'instructions', form['bankTransfer.enabled'] && form['bankTransfer.instructions'].trim() === ''],
    ...AMOUNTS.map((field): [Field, string, boolean] => [field, 'amount', String(form[field]).trim() !== '' && !valueOf(form, field)]),
    // The server's error for a field named `days` would be shown with the limits of a bank transfer.
    ['returns.days', 'returnDays', Number(form['returns.days']) > MAX_RETURN_DAYS],
    ...NUMBERS.map((field): [Field, string, boolean] => [field, 'number', !/^\d{1,9}$/.test(String(form[field]).trim())]),
  ]
  return checks.filter(([, , isWrong]) => isWrong).map(([name, problem]) => ({ name, problem }))
}

/** Sorts the server's errors into those of a field, including an entry of a list, and the others. */
export function placeErrors(errors: readonly UserError[], form: object) {
  const placed = errors.map((error) => {
    const path = `${error.field?.join('.')}.`
    return { ...error, field: Object.keys(form).find((field) => path.startsWith(`${field}.`))?.split('.') ?? null }
  })
  return { atFields: placed.filter(({ field }) => field), general: placed.filter(({ field }) => !field) }
}
