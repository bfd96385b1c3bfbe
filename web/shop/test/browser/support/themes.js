// The console's themes, to publish through the API.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'

const src = fileURLToPath(new URL('../../../src', import.meta.url))
const importFrom = async (path) => (await runnerImport(`${src}/console/themes/${path}`, { resolve: { alias: { '@': src } } })).module
const [{ SHIPPED }, { choicesOf }] = [await importFrom('shipped.ts'), await importFrom('themeForm.ts')]

export const THEMES = { Plain: { ...choicesOf({}), colors: null, darkMode: true }, ...SHIPPED }

export async function useTheme(admin, theme) {
  const input = { theme, ...(theme.colors === null && { accentColor: null }) }
  const { updateShop } = await admin('mutation ($input: UpdateShopInput!) { updateShop(input: $input) { userErrors { message } } }', { input })
  assert.deepEqual(updateShop.userErrors, [])
}
