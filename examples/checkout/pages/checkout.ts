// The checkout: the address, and then a review with the shipping options, the payment methods and the total.
import { graphql, mutate, Refusal, request } from '../api.ts'
import { html, on, render, showError } from '../dom.ts'
import type { Values } from '../dom.ts'
import { answers, ask } from '../fields.ts'
import { paymentMethods } from '../payment.ts'
import { identify, loadCart } from '../session.ts'
import { isZero, lines, money, totals } from '../views.ts'
import { readAddress, showAddressForm } from './address.ts'
import { loadTerms } from './content.ts'

// Shipping and tax apps can use every part of the address, so quotes send all of it.
const Shipping = graphql(`
  query Shipping($cartId: ID!, $address: QuoteAddressInput!) {
    cart(id: $cartId) { shippingOptions(address: $address) { id name description available price { amount currencyCode } } }
  }
`)
const Charges = graphql(`
  query Charges($cartId: ID!, $address: QuoteAddressInput!, $shippingMethodId: ID) {
    cart(id: $cartId) {
      charges(address: $address, shippingMethodId: $shippingMethodId) {
        discountTotal { amount currencyCode } shippingTotal { amount currencyCode }
        taxTotal { amount currencyCode } includedTax { amount currencyCode } total { amount currencyCode }
      }
    }
  }
`)
const Fields = graphql(`query Fields { checkoutFields { key label type required maxLength min max choices choiceLabels earliestDate } }`)
const Answer = graphql(`mutation Answer($input: UpdateCartMetadataInput!) { result: updateCartMetadata(input: $input) { userErrors { field message } } }`)
const Checkout = graphql(`mutation Checkout($input: CheckoutInput!) { result: checkout(input: $input) { order { id } userErrors { field message } } }`)

/** Counts the shopper's changes, so that a slow quote for an earlier address or choice is not shown. */
let revision = 0

export async function checkoutPage() {
  const cart = await loadCart()
  if (!cart?.items.length) return location.replace('/cart')
  render('main', html`
    <h1>Checkout</h1>
    <div class="columns">
      <section><form id="address"></form></section>
      <aside><h2>Your order</h2><section id="review">${lines(cart.items)}</section></aside>
    </div>`)
  const { checkoutFields } = await request(Fields, {})
  await showAddressForm(checkoutFields.map(ask))
  document.querySelector('#address')?.addEventListener('input', () => {
    revision++
    render('#review', lines(cart.items))
  })
  on('submit', '#address', async (value) => {
    if (checkoutFields.length > 0) await mutate(Answer, { cartId: (await loadCart())?.id ?? cart.id, metadata: answers(checkoutFields, value) })
    await identify(value('email'))
    await review(readAddress(value))
  })
}

/** Quotes the cart for an address, and offers to order it. `chosen` reads the choices in the previous review. */
async function review(address: ReturnType<typeof readAddress>, chosen?: Values): Promise<void> {
  const started = ++revision
  const cart = await loadCart()
  if (!cart?.items.length) return location.replace('/cart')
  const quote = { cartId: cart.id, address }
  const [shipping, methods, terms] = await Promise.all([request(Shipping, quote), paymentMethods(cart.currencyCode), loadTerms()])
  const options = shipping.cart?.shippingOptions.filter(({ available }) => available) ?? []
  const shippingMethodId = (options.find(({ id }) => id === chosen?.('shipping')) ?? options[0])?.id
  const charges = (await request(Charges, { ...quote, shippingMethodId })).cart?.charges
  if (started !== revision) return
  if (!charges) throw new Error('We cannot ship this order to this address.')
  const payments = isZero(charges.total) ? [{ id: 'none', name: 'No payment needed' }] : methods.all
  const payment = payments.find(({ id }) => id === chosen?.('payment')) ?? payments[0]
  if (!payment) throw new Error('No payment method is available.')

  render('#review', html`<form id="order">
    ${lines(cart.items)}
    ${options.length > 0 && html`<fieldset><legend>Shipping</legend>${options.map(({ id, name, description, price }) => html`
      <label class="choice row">
        <input type="radio" name="shipping" value="${id}" ${id === shippingMethodId && 'checked'} />
        <span class="grow">${name ?? 'Standard'} <small>${description}</small></span> <span>${money(price)}</span>
      </label>`)}
    </fieldset>`}
    <fieldset><legend>Payment</legend>${payments.map(({ id, name }) => html`
      <label class="choice row"><input type="radio" name="payment" value="${id}" ${id === payment.id && 'checked'} /> <span class="grow">${name}</span></label>`)}
    </fieldset>
    ${totals(charges)}
    ${terms && html`<label class="row">
      <input type="checkbox" required /> <span class="grow">I accept the <a href="/pages/${terms.slug}" target="_blank">terms</a></span>
    </label>`}
    <button>Order and pay ${money(charges.total)}</button>
  </form>`)
  document.querySelector<HTMLElement>('#order :checked')?.focus()

  // Submitting again after a lost response returns the same order.
  const idempotencyKey = crypto.randomUUID()
  on('change', '[name=shipping]', (value) => {
    document.querySelector('#order button')?.setAttribute('disabled', '')
    return review(address, value)
  })
  on('submit', '#order', async (value) => {
    try {
      const { order } = await mutate(Checkout, {
        cartId: cart.id,
        shippingAddress: address,
        shippingMethodId: value('shipping') || null,
        paymentMethod: value('payment'),
        // The shop refuses the order if the total or the terms differ from those that the shopper saw.
        expectedTotal: charges.total,
        termsVersion: terms?.version,
        idempotencyKey,
      })
      location.assign(`/orders/${order?.id}?payment=start`)
    } catch (error) {
      // A refusal, such as a checkout rule's message, is shown below the present prices.
      if (!(error instanceof Refusal)) throw error
      await review(address, value).catch(() => render('#review', lines(cart.items)))
      showError(error, document.querySelector<HTMLElement>('#review'))
    }
  })
}
