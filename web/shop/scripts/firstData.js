import { runnerImport } from 'vite'
import { earlyScript, firstScreenOf } from './firstScreen.js'

/** The files that each font pair starts with; see src/app/theme/fontPairs.css. */
const FONTS = {
  MODERN: ['schibsted-grotesk-core'],
  CLASSIC: ['lora-latin-600', 'source-sans-3-latin-wght'],
  ELEGANT: ['playfair-display-latin-600', 'jost-latin-wght'],
  FRIENDLY: ['fredoka-latin-600', 'nunito-sans-latin-wght'],
}

const mapValues = (object, change) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]))

/**
 * Vite plugin that writes theme.js, and first-data.json with the queries, scripts, fonts and first screen for the gateway to send
 * with each page.
 *
 * @param {string} src The source folder.
 * @returns {import('vite').Plugin}
 */
export function firstData(src) {
  return {
    name: 'first-data',
    // After the plugin that writes index.html.
    enforce: 'post',
    configureServer({ middlewares }) {
      middlewares.use('/theme.js', async (_, response) => response.setHeader('Content-Type', 'text/javascript').end(await earlyScript(src)))
    },
    async generateBundle(_, bundle) {
      const fileOf = (name, matches) => Object.values(bundle).find(matches)?.fileName ?? this.error(`${name} is not in the bundle`)
      const script = (page) => `<link rel="modulepreload" crossorigin href="/${fileOf(page, ({ moduleIds }) => moduleIds?.includes(`${src}/${page}`))}">`
      const font = (name) =>
        `<link rel="preload" as="font" type="font/woff2" crossorigin href="/${fileOf(name, ({ fileName }) => fileName.includes(name))}">`

      const { module } = await runnerImport(`${src}/app/firstQueries.ts`, { resolve: { alias: { '@': src } } })
      const routes = mapValues(module.FIRST_QUERIES, ({ page, queries }) => ({ head: page ? `<template data-scripts>${script(page)}</template>` : '', queries }))
      const fonts = mapValues(FONTS, (names) => names.map(font).join(''))
      const early = await earlyScript(src)
      const screen = await firstScreenOf(src, bundle['index.html'].source, early)
      this.emitFile({ type: 'asset', fileName: 'theme.js', source: early })
      this.emitFile({ type: 'asset', fileName: 'first-data.json', source: JSON.stringify({ routes, fonts, screen }) })
    },
  }
}
