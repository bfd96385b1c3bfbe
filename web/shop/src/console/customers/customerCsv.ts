import { csvDecimal } from '../parts/files/csv'
import { lastOrderAt } from './lastOrder'
import type { Customer } from './useCustomers'

export const CSV_COLUMNS = [
  ...['name', 'email', 'phone', 'company', 'address1', 'address2', 'postal_code', 'city', 'region', 'country'],
  ...['orders', 'total_spent', 'currency', 'spent_in_other_currencies', 'last_order_at', 'newsletter_consent_at', 'has_account', 'tags', 'note'],
]

/** One row, with the preferred address. `total_spent` is in the shop's currency, so that the column adds up. */
export function csvRow(customer: Customer, currency: string, region: string): string[] {
  const { addresses: [address], totalSpent } = customer
  const spent = totalSpent.find(({ currencyCode }) => currencyCode === currency)
  const others = totalSpent.filter((sum) => sum !== spent).map(({ amount, currencyCode }) => `${amount} ${currencyCode}`)
  return [
    ...[customer.name, customer.email, customer.phone ?? address?.phone],
    ...[address?.company, address?.line1, address?.line2, address?.postalCode, address?.city, address?.regionCode, address?.countryCode],
    ...[customer.orderCount, csvDecimal(spent?.amount ?? '0', region), currency, others.join(', '), lastOrderAt(customer)],
    ...[customer.newsletterConsentAt, Boolean(customer.accountId), customer.tags.join(', '), customer.note],
  ].map((cell) => String(cell ?? ''))
}
