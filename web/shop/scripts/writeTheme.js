// Writes Nuxt UI's theme to node_modules/.nuxt-ui, which the type check reads. Its Vite plugin does that while the
// configuration loads.
import { resolveConfig } from 'vite'

await resolveConfig({}, 'serve')
