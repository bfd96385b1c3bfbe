import { runnerImport } from 'vite'

/** The files that each font pair starts with; see src/app/theme/fontPairs.css. */
const FONTS = {
  MODERN: ['schibsted-grotesk-core'],
  CLASSIC: ['lora-latin-600', 'source-sans-3-latin-wght'],
  ELEGANT: ['playfair-display-latin-600', 'jost-latin-wght'],
  FRIENDLY: ['fredoka-latin-600', 'nunito-sans-latin-wght'],
}

const mapValues = (object, change) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]))

/**
 * Vite plugin that writes first-data.json, which lists the queries, scripts and fonts for the gateway to send with each page.
 *
 * @param {string} src The source folder.
 * @returns {import('vite').Plugin}
 */
export function firstData(src) {
  return {
    name: 'first-data',
    apply: 'build',
    async generateBundle(_, bundle) {
      const fileOf = (name, matches) => Object.values(bundle).find(matches)?.fileName ?? this.error(`${name} is not in the bundle`)
      const script = (page) => `<link rel="modulepreload" crossorigin href="/${fileOf(page, ({ moduleIds }) => moduleIds?.includes(`${src}/${page}`))}">`
      const font = (name) =>
        `<link rel="preload" as="font" type="font/woff2" crossorigin href="/${fileOf(name, ({ fileName }) => fileName.includes(name))}">`

      const { module } = await runnerImport(`${src}/app/firstQueries.ts`, { resolve: { alias: { '@': src } } })
      const routes = mapValues(module.FIRST_QUERIES, ({ page, queries }) => ({ head: page ? script(page) : '', queries }))
      const fonts = mapValues(FONTS, (names) => names.map(font).join(''))
      this.emitFile({ type: 'asset', fileName: 'first-data.json', source: JSON.stringify({ routes, fonts }) })
    },
  }
}
