import { expect, it } from 'vitest'
import { isBasicHtml } from './basicHtml'

it('accepts the editor’s formatting', () => {
  expect(isBasicHtml('<p>1 &lt; <b>2</b><br><a href="/pages/care" rel="noopener">Care</a></p>')).toBe(true)
})

it.each(['<img src=x>', '<p onclick="a()">', '<a href="javascript:a()">', '<a href="/" onclick="a()">', '<<b>script>', '<!--'])('refuses %s', (html) => {
  expect(isBasicHtml(html)).toBe(false)
})
