// Markup that several pages use.
import { html, render } from './dom.ts'
import type { Markup } from './dom.ts'

type Money = { amount: `${number}`; currencyCode: string }
type Totals = Record<'discountTotal' | 'shippingTotal' | 'taxTotal' | 'includedTax' | 'total', Money> & { adjustment?: Money }

export const isZero = ({ amount }: Money) => Number(amount) === 0

/** Formats an amount with the digits that the shop sent. */
export function money({ amount, currencyCode: currency }: Money) {
  return new Intl.NumberFormat('en', { style: 'currency', currency, minimumFractionDigits: amount.split('.')[1]?.length ?? 0 }).format(amount)
}

export const image = (url: string | null | undefined, name: string) =>
  url ? html`<img class="image" src="${url}" alt="" loading="lazy" />` : html`<span class="image" aria-hidden="true">${[...name][0]}</span>`

export const field = (label: string, name: string, attributes: Markup) => html`<label>${label} <input name="${name}" ${attributes} /></label>`

export const lines = (items: { name: string; quantity: number; lineTotal: Money }[]) =>
  items.map((item) => html`<p class="row"><span>${item.quantity} × ${item.name}</span> <span>${money(item.lineTotal)}</span></p>`)

export function totals({ discountTotal, shippingTotal, adjustment, taxTotal, includedTax, total }: Totals) {
  const row = (label: string, amount?: Money, sign = '') =>
    amount && !isZero(amount) && html`<div class="row"><dt>${label}</dt><dd>${sign}${money(amount)}</dd></div>`
  return html`<dl>
    ${[row('Discount', discountTotal, '−'), row('Shipping', shippingTotal), row('Refund', adjustment, '−'), row('Tax', taxTotal)]}
    <div class="row total"><dt>Total</dt><dd>${money(total)}</dd></div>
    ${row('Included tax', includedTax)}
  </dl>`
}

/** Shows a page of one narrow column. */
export function simplePage(title: string, body = html`<a href="/">Continue shopping</a>`) {
  render('main', html`<section class="narrow"><h1>${title}</h1>${body}</section>`)
}
