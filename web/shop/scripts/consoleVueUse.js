const SUFFIX = '?console'

/**
 * Gives the console its own copy of VueUse. Each VueUse package is one module, and a module belongs to one chunk, so
 * shoppers would otherwise download every function that the console uses.
 * @param {string} consoleFolder
 * @returns {import('vite').Plugin}
 */
export function consoleVueUse(consoleFolder) {
  return {
    name: 'console-vueuse',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^@vueuse\/(core|shared)$/ },
      async handler(source, importer) {
        if (!importer?.startsWith(consoleFolder) && !importer?.endsWith(SUFFIX)) return null
        const resolved = await this.resolve(source, importer.replace(SUFFIX, ''))
        return resolved && { ...resolved, id: resolved.id + SUFFIX }
      },
    },
  }
}
