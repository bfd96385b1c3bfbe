// A page that the merchant wrote, such as the terms.
import { graphql, request } from '../api.ts'
import { Markup } from '../dom.ts'
import { simplePage } from '../views.ts'

const Page = graphql(`query Page($slug: String!) { page(slug: $slug) { title html } }`)

export async function contentPage(slug: string) {
  const { page } = await request(Page, { slug })
  if (page) simplePage(page.title, new Markup(page.html))
  else simplePage('Page not found')
}

const Pages = graphql(`query Pages { pages { slug kind published } }`)
const Terms = graphql(`query Terms($slug: String!) { page(slug: $slug) { slug version } }`)

/** Returns the published terms, if the shop has any. */
export async function loadTerms() {
  const terms = (await request(Pages, {})).pages.find(({ kind, published }) => kind === 'TERMS' && published)
  return terms && (await request(Terms, { slug: terms.slug })).page
}
