// An order, for its owner or by the link in an email. Payment pages return here, with `payment=returned` or `payment=left`.
import { graphql, headers, mutate, request } from '../api.ts'
import { html, on, render } from '../dom.ts'
import { paymentMethods } from '../payment.ts'
import { shopper } from '../session.ts'
import { isZero, lines, money, simplePage, totals } from '../views.ts'

const Current = graphql(`
  fragment Current on CurrentOrder {
    items { item { name } quantity lineTotal { amount currencyCode } }
    discountTotal { amount currencyCode } shippingTotal { amount currencyCode } adjustment { amount currencyCode }
    taxTotal { amount currencyCode } includedTax { amount currencyCode } total { amount currencyCode } due { amount currencyCode }
  }
`)
const Own = graphql(`
  query Own($id: ID!) {
    order(id: $id) {
      id number status failureReason paymentUrl paymentProcessing bankTransfer { instructions reference } current { ...Current }
      shippingAddress { formatted } shippingMethod { name } invoices { number pdfUrl }
      fulfillments { cancelledAt deliveryStatus tracking { carrier number url } }
    }
  }
`, [Current])
const Linked = graphql(`
  query Linked($id: ID!, $token: String!) {
    order: linkedOrder(id: $id, token: $token) {
      id number status paymentUrl paymentProcessing bankTransfer { instructions reference } current { ...Current }
      shippingAddress { formatted } shippingMethod { name } invoices { number pdfUrl }
      fulfillments { cancelledAt deliveryStatus tracking { carrier number url } }
    }
  }
`, [Current])
const Check = graphql(`mutation Check($input: CheckPaymentInput!) { result: checkPayment(input: $input) { userErrors { field message } } }`)
const Reopen = graphql(`mutation Reopen($input: ReturnToCartInput!) { result: returnToCart(input: $input) { userErrors { field message } } }`)
const PayBalance = graphql(`
  mutation PayBalance($input: PayOrderBalanceInput!) { result: payOrderBalance(input: $input) { paymentUrl userErrors { field message } } }
`)

type Order = NonNullable<Awaited<ReturnType<typeof loadOrder>>>
type Titles = Partial<Record<Order['status'], string>>

const SUCCEEDED: Titles = { CONFIRMED: 'Order confirmed', SHIPPED: 'Order shipped', DELIVERED: 'Order delivered' }
const ENDED: Titles = { COMPENSATED: 'Order failed', CANCELLED: 'Order cancelled' }
const DELIVERY = { IN_TRANSIT: 'On its way', READY_FOR_PICKUP: 'Ready for pickup', DELIVERED: 'Delivered', PROBLEM: 'Delivery problem', RETURNED: 'Returned to sender' }
const PARCEL_POLL_MS = 15_000
/** A shopper who is back from paying gets the pay button again only after this long without a result. */
const CONFIRMATION_MS = 20_000

async function loadOrder(id: string, token: string | null) {
  if (!token) return shopper && (await request(Own, { id })).order
  const { order } = await request(Linked, { id, token })
  return order && { ...order, failureReason: null }
}

export async function orderPage(id: string) {
  // The return URL of a payment page has no token, so the tab remembers it.
  const token = new URLSearchParams(location.hash.slice(1)).get('token') ?? sessionStorage.getItem(`order.${id}`)
  if (token) sessionStorage.setItem(`order.${id}`, token)
  const payment = new URLSearchParams(location.search).get('payment')
  history.replaceState(null, '', location.pathname + location.hash)

  // The shop reserves stock and confirms payments in the background. Only the order says whether it is paid, never the URL.
  for (let attempt = 0; ; attempt++) {
    const order = await loadOrder(id, token)
    if (!order) return simplePage('View your order', html`<p>Open the link in the latest email about your order.</p>`)
    if (payment === 'start' && order.paymentUrl) return location.assign(order.paymentUrl)
    const isConfirming = payment === 'returned' && isPayable(order) && performance.now() < CONFIRMATION_MS
    const title = titleOf(order)
    if (title && !isConfirming) return showOrder(title, order, token)
    simplePage('Processing your order', html`<p role="status">This page updates automatically.</p>`)
    if (isConfirming) await mutate(Check, { orderId: id, token })
    await new Promise((resolve) => setTimeout(resolve, Math.min(200 * 1.5 ** attempt, 5_000)))
  }
}

const isPayable = (order: Order) => !isZero(order.current.due) && !order.paymentProcessing

/** Returns nothing while the shop is still processing the order. */
function titleOf({ status, paymentProcessing, paymentUrl, bankTransfer }: Order) {
  if (status !== 'INVENTORY_RESERVED') return SUCCEEDED[status] ?? ENDED[status]
  if (paymentProcessing) return 'Payment in progress'
  return paymentUrl || bankTransfer ? 'Awaiting payment' : undefined
}

/** Shows the order again when a parcel has moved. After a failed request, the page stays as it is. */
function followParcels(title: string, shown: Order, token: string | null) {
  if (shown.status === 'DELIVERED' || shown.fulfillments.every(({ cancelledAt }) => cancelledAt)) return
  const progress = ({ status, fulfillments }: Order) => JSON.stringify([status, fulfillments])
  setTimeout(async () => {
    const order = await loadOrder(shown.id, token).catch(() => null)
    if (order && progress(order) !== progress(shown)) await showOrder(titleOf(order) ?? title, order, token)
    else followParcels(title, shown, token)
  }, PARCEL_POLL_MS)
}

async function showOrder(title: string, order: Order, token: string | null) {
  const { id: orderId, status, current, bankTransfer } = order
  const balanceMethods = isPayable(order) && SUCCEEDED[status] ? (await paymentMethods(current.due.currencyCode)).pages : []
  render('main', html`<div class="columns">
    <section>
      <h1>${title}</h1>
      ${order.fulfillments.map(({ cancelledAt, tracking, deliveryStatus }) => !cancelledAt && tracking && html`<p>
        Parcel: ${tracking.carrier} ${tracking.url ? html`<a href="${tracking.url}" rel="noreferrer">${tracking.number}</a>` : tracking.number}
        ${deliveryStatus && html`<strong>${DELIVERY[deliveryStatus]}</strong>`}</p>`)}
      ${ENDED[status] && html`<p>${order.failureReason}</p> <a class="button" href="/cart">Return to cart</a>`}
      ${isPayable(order) && status === 'INVENTORY_RESERVED' && order.paymentUrl && html`
        <a class="button" href="${order.paymentUrl}">Pay ${money(current.due)}</a>
        ${!token && html`<form id="reopen"><button class="plain">Cancel and return to cart</button></form>`}`}
      ${balanceMethods.map(({ id, name }) => html`
        <form class="balance"><input type="hidden" name="method" value="${id}" /><button>Pay ${money(current.due)}: ${name}</button></form>`)}
      ${bankTransfer && html`<p class="lines">Transfer ${money(current.due)} with the reference ${bankTransfer.reference}:\n${bankTransfer.instructions}</p>`}
      ${order.shippingAddress && html`<div><h2>Address</h2><p class="lines">${order.shippingAddress.formatted.join('\n')}</p></div>`}
      ${order.shippingMethod?.name && html`<div><h2>Shipping</h2>${order.shippingMethod.name}</div>`}
      ${order.invoices.map(({ number, pdfUrl }) => html`
        <form class="invoice row"><input type="hidden" name="url" value="${pdfUrl}" /><button class="plain">Download ${number}</button></form>`)}
    </section>
    <aside>
      <h2>Order ${order.number}</h2>
      ${!ENDED[status] && [lines(current.items.map((line) => ({ ...line, ...line.item }))), totals(current)]}
    </aside>
  </div>`)

  followParcels(title, order, token)
  on('submit', '#reopen', () => mutate(Reopen, { orderId }).then(() => location.assign('/cart')))
  on('submit', '.balance', async (value) => {
    const { paymentUrl } = await mutate(PayBalance, { orderId, token, paymentMethod: value('method') })
    if (paymentUrl) location.assign(paymentUrl)
  })
  on('submit', '.invoice', async (value) => {
    const response = await fetch(value('url'), { headers: token ? { 'X-Order-Token': token } : headers })
    if (!response.ok) throw new Error('The document is unavailable. Please try again later.')
    Object.assign(document.createElement('a'), { href: URL.createObjectURL(await response.blob()), download: `${order.number}.pdf` }).click()
  })
}
