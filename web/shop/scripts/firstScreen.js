// Builds what the gateway needs to draw a page's first screen: see src/firstScreen and gateway/site/src/first_screen.rs.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { build, runnerImport } from 'vite'

/** They make one template, in which a macro can call those before it. */
const TEMPLATES = ['parts', 'sections', 'list', 'product', 'page']

const { icons } = createRequire(import.meta.url)('@iconify-json/lucide/icons.json')
const importFrom = async (src, path) => (await runnerImport(`${src}/${path}`, { resolve: { alias: { '@': src } } })).module

/** The script that runs before the first paint, as one file without imports. */
export async function earlyScript(src) {
  const lib = { entry: `${src}/firstScreen/early.ts`, formats: ['iife'], name: 'early' }
  const [{ output }] = await build({ configFile: false, logLevel: 'warn', resolve: { alias: { '@': src } }, build: { lib, write: false, target: 'es2022' } })
  return output[0].code.trim()
}

/** Inlines the icons, and removes comments and the space between tags, as Vue's compiler does. */
function compile(text) {
  const svg = (_, name, classes = '') => `<svg aria-hidden="true" width="1em" height="1em" viewBox="0 0 24 24" class="${classes}">${icons[name].body}</svg>`
  return text
    .replace(/<UIcon name="i-lucide-([\w-]+)"(?: class="([^"]*)")? \/>/g, svg)
    .replace(/\{#.*?#\}/gs, '')
    .replace(/\s*\n\s*/g, '')
}

/** The texts whose keys the template has in single quotes, in each language. */
async function textsOf(src, template) {
  const keys = template.match(/(?<=')(departments|(app|cart|catalog|sections)\.[\w.]+)(?=')/g)
  const languages = readdirSync(`${src}/app/i18n`).flatMap((file) => /^(\w\w)\.ts$/.exec(file)?.[1] ?? [])
  const texts = {}
  for (const language of languages) {
    const all = { departments: {}, ...(await importFrom(src, `app/i18n/${language}.ts`)).default }
    const textOf = (key) => key.split('.').reduce((part, name) => part?.[name], all)
    const missing = keys.find((key) => !textOf(key))
    if (missing) throw new Error(`the first screen's text ${missing} is missing in ${language}`)
    texts[language] = Object.fromEntries(keys.map((key) => [key, textOf(key)]))
  }
  return texts
}

/** `html` is the built index.html. */
export async function firstScreenOf(src, html, script) {
  const { COLOURS } = await importFrom(src, 'catalog/swatches.ts')
  const colours = Object.fromEntries(COLOURS.flatMap(([colour, names]) => names.split(' ').map((name) => [name, colour])))
  const files = TEMPLATES.map((name) => readFileSync(`${src}/firstScreen/templates/${name}.html`, 'utf8'))
  const template = `{% set colours = ${JSON.stringify(colours)} %}${compile(files.join('\n'))}`
  const shell = html
    .replace(/(\s*<(script type="module"|link rel="modulepreload").*>)+/, '<template data-scripts>$&</template>')
    .replace(/<script +src="\/theme.js"><\/script>/, () => `<script>${script}</script>`)
    .replace('</head>', '<noscript><link rel="stylesheet" href="/theme.css"></noscript></head>')
  const hash = createHash('sha256').update(script).digest('base64')
  return { shell, script_hash: `'sha256-${hash}'`, template, texts: await textsOf(src, template) }
}
