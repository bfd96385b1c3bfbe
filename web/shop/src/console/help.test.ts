import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { renderPage } from '../../scripts/manual'
import { consoleRoutes } from './routes'

const screens = consoleRoutes.flatMap(({ children }) => children ?? []).filter(({ redirect }) => !redirect)

it.each(screens)('$name links to a heading of the manual', ({ meta }) => {
  const [page, anchor] = meta?.help?.split('#') ?? []
  expect(page, 'meta.help').toBeDefined()
  expect(renderPage(readFileSync(`../../docs/${page}.md`, 'utf8'))).toContain(anchor ? ` id="${anchor}"` : '<h1')
})

it('points links at the rendered pages, and numbers repeated headings', () => {
  const html = renderPage("## A guest's `cart`\n## A guest's cart\n[a](../a.md#b) [b](https://example.com/b.md)")
  for (const value of ['a-guests-cart', 'a-guests-cart-1', '../a.html#b', 'https://example.com/b.md']) expect(html).toContain(`="${value}"`)
})
