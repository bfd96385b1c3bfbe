import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../../../../..')

/** The services whose error codes a page can receive, and the domains whose `errors` may translate them. */
const SOURCES: Record<string, string[]> = {
  'crates/apps/src': ['console'],
  'crates/service/src': ['ui'],
  'crates/shop-settings/src': ['cart', 'checkout', 'console', 'sections'],
  'services/cart/src': ['cart', 'checkout', 'console', 'sections'],
  'modules/app-registry/src': ['console'],
  'modules/content/src': ['cart', 'checkout', 'console', 'sections'],
  'services/orders/src': ['checkout', 'checkout.reminders', 'console', 'orders', 'pages', 'sections'],
  'services/payments/src': ['checkout', 'console', 'orders'],
  'services/products/client/src': ['console', 'consoleImports'],
  'services/products/src': ['console', 'consoleImports'],
  'modules/import/src': ['console', 'consoleImports'],
  'services/users/src': ['account', 'checkout', 'console', 'sections'],
  'modules/webhooks/src': ['console'],
}

/** Codes that no page shows: only REST callers get them, or the app does not use the operation. */
const UNMET = [
  'APP_PANEL_NOT_FOUND',
  'DOWNLOAD_NOT_FOUND',
  'INCOMPLETE_BODY',
  'INVALID_CURSOR',
  'INVALID_HEADER',
  'INVALID_PATH',
  'INVALID_QUERY',
  'INVALID_SIGNATURE',
  'MALFORMED_JSON',
  'NOT_FOUND',
  'PAYLOAD_TOO_LARGE',
  'PRECONDITION_REQUIRED',
  'PRECONDITION_UNSUPPORTED',
  'SECRETS_KEY_NOT_FOUND',
  'TIMED_OUT',
  'UNSUPPORTED_MEDIA_TYPE',
  'UPLOAD_DIFFERS',
  'UPLOAD_NOT_FOUND',
  'WEBHOOKS_NOT_CONFIGURED',
]

/** Its message is an app's text for the shopper. */
const VERBATIM = 'CHECKOUT_REFUSED'

const CONSTRUCTORS = /\b(?:bad_request|not_found|conflict|unprocessable|Error::new)\(\s*(?:StatusCode::\w+,\s*)?"([a-z]+(?:_[a-z]+)+)"/g

/** The error codes in a folder's Rust sources, excluding tests. */
function codesIn(folder: string): string[] {
  const files = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith('.rs') && !path.includes('tests'),
  )
  const codes = files.flatMap((path) => {
    const [source = ''] = readFileSync(join(ROOT, folder, path), 'utf8').split('#[cfg(test)]')
    return [...source.matchAll(CONSTRUCTORS)].map(([, code = '']) => code.toUpperCase())
  })
  return [...new Set(codes)].filter((code) => !UNMET.includes(code) && code !== VERBATIM).sort()
}

function errorsOf(domain: string, locale: string): object {
  const folder = domain === 'consoleImports' ? 'console/imports' : domain.split('.')[0]
  const path = join(import.meta.dirname, `../../${folder}/i18n/${locale}.json`)
  return domain.split('.').reduce((texts, key) => texts[key], JSON.parse(readFileSync(path, 'utf8'))).errors
}

describe.each(Object.entries(SOURCES))('error codes of %s', (folder, domains) => {
  it.each(codesIn(folder))('%s is translated into both languages', (code) => {
    for (const locale of ['en', 'de']) {
      const known = ['ui', ...domains].filter((domain) => code in errorsOf(domain, locale))
      expect(known, locale).not.toEqual([])
    }
  })
})
