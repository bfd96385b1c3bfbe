// The payment methods on offer. A new provider or payment app appears in `pages` without a change here.
import { graphql, request } from './api.ts'

const Options = graphql(`
  query PaymentOptions($currencyCode: String!) {
    paymentOptions(currencyCode: $currencyCode) { pages { paymentMethod name test } bankTransfer }
  }
`)

export async function paymentMethods(currencyCode: string) {
  const { paymentOptions } = await request(Options, { currencyCode })
  if (!paymentOptions) throw new Error('Payments are unavailable. Please try again later.')
  const pages = paymentOptions.pages.map(({ paymentMethod, name, test }) => ({ id: paymentMethod, name: `${name ?? 'Card'}${test ? ' (test)' : ''}` }))
  return { pages, all: paymentOptions.bankTransfer ? [...pages, { id: 'bank_transfer', name: 'Bank transfer' }] : pages }
}
