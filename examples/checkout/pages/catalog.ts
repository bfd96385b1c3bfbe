// The product list and a product's page. In the API, a `ProductGroup` is the product, and each `Product` is a variant.
import { graphql, mutate, request } from '../api.ts'
import { html, Markup, on, render } from '../dom.ts'
import { answers, ask } from '../fields.ts'
import { loadCart, rememberCart } from '../session.ts'
import { image, money, simplePage } from '../views.ts'

const List = graphql(`
  query List($q: String, $after: String) {
    products(first: 24, after: $after, filter: { grouped: true, q: $q }) {
      edges { node { imageUrl group { name slug inStock minPrice { amount currencyCode } maxPrice { amount } } } }
      pageInfo { hasNextPage endCursor }
    }
  }
`)

export async function listPage() {
  const query = new URLSearchParams(location.search)
  const { products } = await request(List, { q: query.get('q') || null, after: query.get('after') })
  query.set('after', products.pageInfo.endCursor ?? '')
  const cards = products.edges.map(({ node: { imageUrl, group } }) => group && html`
    <a href="/products/${group.slug}">
      ${image(imageUrl, group.name)} ${group.name}
      <small>${group.minPrice.amount !== group.maxPrice.amount && 'From '}${money(group.minPrice)}${!group.inStock && ' · Out of stock'}</small>
    </a>`)
  render('main', html`
    <div class="columns">
      <h1>Products</h1>
      <form role="search"><input type="search" name="q" value="${query.get('q')}" aria-label="Search" placeholder="Search" /></form>
    </div>
    <div class="products">${cards.length > 0 ? cards : 'No results'}</div>
    ${products.pageInfo.hasNextPage && html`<a href="?${query.toString()}">Next page</a>`}`)
}

const Product = graphql(`
  query Product($slug: String!) {
    productGroup(slug: $slug) {
      name descriptionHtml options { label }
      inputs { key label type required maxLength min max choices choiceLabels surcharge { amount currencyCode } }
      variants { id description imageUrl inStock components { name quantity } quantityRule { min step } options { value } price { amount currencyCode } }
    }
  }
`)
const Add = graphql(`mutation Add($input: AddToCartInput!) { result: addToCart(input: $input) { cart { id } userErrors { field message } } }`)

export async function productPage(slug: string) {
  const { productGroup: group } = await request(Product, { slug })
  // The product feed links to a variant.
  const linked = new URLSearchParams(location.search).get('variant')
  const first = group?.variants.find(({ id, inStock }) => (linked ? id === linked : inStock)) ?? group?.variants[0]
  if (!group || !first) return simplePage('Product not found')

  const choices = group.variants.map(({ id, options }) =>
    html`<option value="${id}" ${id === first.id && 'selected'}>${options.map(({ value }) => value).join(' / ')}</option>`)
  render('main', html`
    <div class="columns">
      <div id="image"></div>
      <article>
        <h1>${group.name}</h1>
        <section><form id="buy">
          ${group.options.length > 0 && html`<label>${group.options.map(({ label }) => label).join(' / ')} <select name="id">${choices}</select></label>`}
          ${group.inputs.map(ask)}
          <section id="offer" aria-live="polite"></section>
        </form></section>
        ${group.descriptionHtml ? html`<div>${new Markup(group.descriptionHtml)}</div>` : html`<p class="lines">${first.description}</p>`}
      </article>
    </div>`)

  const showVariant = ({ imageUrl, price, inStock, components } = first) => {
    render('#image', image(imageUrl, group.name))
    const contents = components.map(({ name, quantity }) => `${quantity} × ${name}`).join(', ')
    render('#offer', html`${contents && html`<p>Contains ${contents}</p>`}<p class="total">${money(price)}</p> <button ${!inStock && 'disabled'}>${inStock ? 'Add to cart' : 'Out of stock'}</button>`)
  }
  showVariant()
  on('change', '#buy', (value) => showVariant(group.variants.find(({ id }) => id === value('id'))))
  on('submit', '#buy', async (value) => {
    const { id: productId, quantityRule } = group.variants.find(({ id }) => id === value('id')) ?? first
    const { min, step } = quantityRule ?? { min: 1, step: 1 }
    const line = { productId, quantity: Math.ceil(min / step) * step, metadata: answers(group.inputs, value) }
    const { cart } = await mutate(Add, { cartId: (await loadCart())?.id, ...line })
    if (cart) rememberCart(cart.id)
    location.assign('/cart')
  })
}
