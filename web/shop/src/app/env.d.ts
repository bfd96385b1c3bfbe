declare module 'virtual:nuxt-ui-icons' {
  import type { IconifyIcon } from '@iconify/vue'

  /** Registers every icon that the build found in use. */
  export function init(add: (name: string, icon: IconifyIcon) => void): void
}

declare module 'virtual:console-icons' {
  import type { IconifyIcon } from '@iconify/vue'

  /** By Lucide name; see scripts/consoleIcons.js. */
  const icons: Record<string, IconifyIcon>
  export default icons
}
