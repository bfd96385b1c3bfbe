import { readMoney, typedIn } from '../parts/forms/numbers'
import { isBlank } from '../parts/forms/problems'
import type { Problem } from '../parts/forms/problems'
import type { Method } from './methodForm'

/** A method's prices per item and shipping class in the form. Numbers are text, as typed. */
export function surchargeFormOf(surcharges: Method['surcharges'] | undefined, locale: string) {
  const classes = (surcharges?.classes ?? []).map(({ shippingClass, price, itemPrice }) => ({
    shippingClass: shippingClass ?? '',
    price: typedIn(locale, price.amount),
    itemPrice: typedIn(locale, itemPrice?.amount),
  }))
  const { highestClassOnly = false, listedClassesOnly = false } = surcharges ?? {}
  return { itemPrice: typedIn(locale, surcharges?.itemPrice?.amount), classes, highestClassOnly, listedClassesOnly }
}

export type SurchargeForm = ReturnType<typeof surchargeFormOf>

/** The amounts as typed, by the names of their fields. */
export const amountsOf = ({ itemPrice, classes }: SurchargeForm): Record<string, string> =>
  Object.fromEntries([['itemPrice', itemPrice], ...classes.flatMap((row, at) => [[`price${at}`, row.price], [`itemPrice${at}`, row.itemPrice]])])

export const surchargeProblemsOf = (form: SurchargeForm, currencyCode: string): Problem[] =>
  Object.entries(amountsOf(form)).flatMap(([name, text]) => (isBlank(text) || readMoney(text, currencyCode) ? [] : [{ name, problem: 'amount' }]))

/** The form as an input, without its empty rows. */
export function surchargesOf(form: SurchargeForm, currencyCode: string) {
  const filled = form.classes.filter((row) => !Object.values(row).every(isBlank))
  const classes = filled.map(({ shippingClass, price, itemPrice }) => ({
    shippingClass: shippingClass.trim() || null,
    price: readMoney(price, currencyCode) ?? { amount: '0', currencyCode },
    itemPrice: readMoney(itemPrice, currencyCode),
  }))
  return { ...form, itemPrice: readMoney(form.itemPrice, currencyCode), classes }
}
