import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { contentSecurityPolicy } from '../../scripts/contentSecurityPolicy.js'

const site = readFileSync(join(import.meta.dirname, '../../../../gateway/site/src/lib.rs'), 'utf8')

it('the preview uses the gateway’s content security policy', () => {
  const [, literal] = /const POLICY: HeaderValue = HeaderValue::from_static\(\s*"([^"]+)"/.exec(site) ?? []
  // In Rust, a backslash at the end of a line removes the line break and the next line's indentation.
  expect(literal?.replace(/\\\n\s*/g, '')).toBe(contentSecurityPolicy)
})

it('allows only scripts from the shop’s origin', () => {
  const [scripts] = /script-src[^;]*/.exec(contentSecurityPolicy) ?? []
  expect(scripts).toBe("script-src 'self'")
})

it('allows images from HTTPS URLs, which products may have', () => {
  const [pictures] = /img-src[^;]*/.exec(contentSecurityPolicy) ?? []
  expect(pictures?.split(' ')).toContain('https:')
})
