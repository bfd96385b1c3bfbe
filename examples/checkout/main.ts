// Shows the page for the current URL. Every link loads the document anew.
import { graphql, request } from './api.ts'
import { html, on, render, showError } from './dom.ts'
import { cartPage } from './pages/cart.ts'
import { listPage, productPage } from './pages/catalog.ts'
import { checkoutPage } from './pages/checkout.ts'
import { contentPage } from './pages/content.ts'
import { forgottenPasswordPage, newsletterPage, resetPasswordPage, verifyEmailPage } from './pages/links.ts'
import { orderPage } from './pages/order.ts'
import { resumeSession, shopper } from './session.ts'
import { simplePage } from './views.ts'

const ROUTES: [RegExp, (parameter: string) => unknown][] = [
  [/^\/(?:products)?$/, listPage],
  [/^\/products\/([^/]+)$/, productPage],
  [/^\/pages\/([^/]+)$/, contentPage],
  [/^\/checkout$/, checkoutPage],
  // Emails and payment providers link to these paths, so keep them.
  [/^\/cart$/, cartPage],
  [/^\/orders\/([^/]+)(?:\/view)?$/, orderPage],
  [/^\/forgotten-password$/, forgottenPasswordPage],
  [/^\/reset-password$/, resetPasswordPage],
  [/^\/verify-email$/, verifyEmailPage],
  [/^\/newsletter$/, newsletterPage],
]

const Layout = graphql(`query Layout { shop { name } pages { slug title } }`)
const Logout = graphql(`mutation Logout { logout { done } }`)

function showPage() {
  for (const [pattern, page] of ROUTES) {
    const match = pattern.exec(location.pathname)
    if (match) return page(decodeURIComponent(match[1] ?? ''))
  }
  simplePage('Page not found')
}

// The Back button can restore a page with an outdated cart or order.
addEventListener('pageshow', (event) => event.persisted && location.reload())

try {
  const [{ shop, pages }] = await Promise.all([request(Layout, {}), resumeSession()])
  document.title = shop.name
  const logout = shopper && !shopper.isGuest && html`<form><button class="plain">Log out</button></form>`
  render('header', html`<a href="/">${shop.name}</a> ${logout} <a href="/cart">Cart</a>`)
  render('footer', pages.map(({ slug, title }) => html`<a href="/pages/${slug}">${title}</a>`))
  on('submit', 'header form', () => request(Logout, {}).then(() => location.reload()))
  await showPage()
} catch (error) {
  showError(error)
}
