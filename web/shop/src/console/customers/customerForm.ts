import type { Customer } from './useCustomers'

export const formOf = (customer?: Customer) => ({
  name: customer?.name ?? '',
  email: customer?.email ?? '',
  phone: customer?.phone ?? '',
  note: customer?.note ?? '',
  tags: [...(customer?.tags ?? [])],
  newsletterConsent: Boolean(customer?.newsletterConsentAt),
})

type CustomerForm = ReturnType<typeof formOf>

/** Only the changed fields, so that saving keeps a colleague's edits and the date of the consent. */
export function changesOf(before: CustomerForm, form: CustomerForm): Partial<CustomerForm> {
  const entered = Object.entries({ ...form, email: form.email.trim() })
  return Object.fromEntries(entered.filter(([name, value]) => String(value) !== String(before[name as keyof CustomerForm])))
}
