import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { icons as lucide } from '@iconify-json/lucide'

const MODULE = 'virtual:console-icons'

/**
 * Vite plugin that bundles the console's icons separately. Nuxt UI puts all other icons into one module, which is part
 * of a shopper's first visit.
 *
 * @returns {import('vite').Plugin}
 */
export function consoleIcons(folder) {
  return {
    name: 'console-icons',
    resolveId: (id) => (id === MODULE ? `\0${MODULE}` : undefined),
    load(id) {
      if (id !== `\0${MODULE}`) return
      const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(vue|ts)$/.test(name))
      const paths = files.map((name) => join(folder, name))
      for (const path of paths) this.addWatchFile(path)
      const names = new Set(paths.flatMap((path) => readFileSync(path, 'utf8').match(/(?<=i-lucide-)[a-z0-9-]+/g) ?? []))
      return `export default ${JSON.stringify(Object.fromEntries([...names].map((name) => [name, iconOf(name)])))}`
    },
  }
}

function iconOf(name) {
  const icon = lucide.icons[name] ?? lucide.icons[lucide.aliases?.[name]?.parent]
  if (!icon) throw new Error(`There is no icon i-lucide-${name}; https://lucide.dev/icons shows those that there are.`)
  return { width: lucide.width, height: lucide.height, ...icon }
}
