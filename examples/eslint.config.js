// ESLint comes from the web app, so that running the examples does not install it.
import { createRequire } from 'node:module'

const typescript = createRequire(new URL('../web/shop/package.json', import.meta.url))('typescript-eslint')

export default [{ ignores: ['**/graphql-env.d.ts'] }, ...typescript.configs.strict]
