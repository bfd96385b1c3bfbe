import { graphql, mutate, request } from '../api.ts'
import { html, on } from '../dom.ts'
import { loadCart } from '../session.ts'
import { image, isZero, money, simplePage } from '../views.ts'

const Update = graphql(`mutation Update($input: UpdateCartItemInput!) { result: updateCartItem(input: $input) { userErrors { field message } } }`)
const Remove = graphql(`mutation Remove($input: RemoveFromCartInput!) { result: removeFromCart(input: $input) { userErrors { field message } } }`)
const LastOrder = graphql(`query LastOrder { me { orders(first: 1) { edges { node { id number } } } } }`)

export async function cartPage(): Promise<void> {
  const cart = await loadCart()
  if (!cart?.items.length) {
    // The cart may have become an order that is still unpaid.
    const order = (await request(LastOrder, {})).me?.orders.edges[0]?.node
    return simplePage('Your cart is empty', order && html`<a href="/orders/${order.id}">View your order ${order.number}</a>`)
  }
  const rows = cart.items.map(({ id, name, quantity, lineTotal, product }) => html`
    <div class="row">
      ${image(product?.imageUrl, name)}
      <p class="grow">${name}<br /><small>${money(lineTotal)}</small></p>
      <form class="quantity">
        <input type="hidden" name="id" value="${id}" />
        <input type="number" name="quantity" value="${quantity}" min="1" max="999" aria-label="Quantity of ${name}" />
      </form>
      <form class="remove"><input type="hidden" name="id" value="${id}" /><button class="plain" aria-label="Remove ${name}">Remove</button></form>
    </div>`)
  simplePage('Cart', html`
    ${rows}
    ${!isZero(cart.discountTotal) && html`<p class="row">Discount <span>−${money(cart.discountTotal)}</span></p>`}
    <p class="row total">Subtotal <span>${money(cart.subtotal)}</span></p>
    <small>Shipping and tax are calculated at checkout.</small>
    <a class="button" href="/checkout">Check out</a>`)

  for (const type of ['change', 'submit'] as const) {
    on(type, '.quantity', (value) => mutate(Update, { itemId: value('id'), quantity: Number(value('quantity')) }).then(cartPage))
  }
  on('submit', '.remove', (value) => mutate(Remove, { itemId: value('id') }).then(cartPage))
}
