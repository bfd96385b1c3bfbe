import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Marked } from 'marked'
import type { Plugin } from 'vite'

/** Vite plugin that renders the manual in `folder` to `/manual`, so that the console's help needs no other host. */
export function manual(folder: string, stylesheet: string): Plugin {
  return {
    name: 'manual',
    generateBundle() {
      const emit = (name: string, source: string | Uint8Array) => this.emitFile({ type: 'asset', fileName: `manual/${name}`, source })
      emit('manual.css', readFileSync(stylesheet))
      for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
        if (name.endsWith('.md')) emit(name.replace(/md$/, 'html'), renderPage(readFileSync(join(folder, name), 'utf8')))
        else if (/\.(webp|svg|json)$/.test(name)) emit(name, readFileSync(join(folder, name)))
      }
    },
  }
}

/** Renders a page with the same anchors as mdBook, whose links `docs/check.sh` checks. */
export function renderPage(markdown: string): string {
  const uses = new Map<string, number>()
  let title = ''
  const marked = new Marked({
    walkTokens(token) {
      if (token.type === 'link') token.href = token.href.replace(/^([^:#]+)\.md(?=#|$)/, '$1.html')
    },
    renderer: {
      heading({ tokens, depth }) {
        const html = this.parser.parseInline(tokens)
        const text = html.replace(/<[^>]*>/g, '')
        const slug = text.toLowerCase().replace(/&#?\w+;|[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-')
        const earlier = uses.get(slug) ?? 0
        uses.set(slug, earlier + 1)
        title ||= text
        return `<h${depth} id="${earlier ? `${slug}-${earlier}` : slug}">${html}</h${depth}>\n`
      },
    },
  })
  const body = marked.parse(markdown, { async: false })
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${title} · Prost</title>
<link rel="stylesheet" href="/manual/manual.css">
<nav><a href="/manual/README.html">Prost manual</a> <a href="/manual/SUMMARY.html">Contents</a> <a href="/console">Admin console</a></nav>
<main>${body}</main>
</html>`
}
