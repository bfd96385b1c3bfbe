/**
 * Replaces `@iconify/vue` (see vite.config.ts), which fetches unknown icons from a public server. This module uses only
 * bundled icons.
 */
export { Icon, addCollection, addIcon } from '@iconify/vue/offline'

/** The build bundles every icon in use. */
export function iconLoaded(): boolean {
  return true
}
