import { expect, it } from 'vitest'
import { toMarkdown } from './markdown'
import { editTable } from './tables'

it('writes one HTML block, and keeps comments', () => {
  expect(toMarkdown('<p>*a*</p><pre>b\n\nc</pre>', 'a <!-- note -->')).toBe('<div><p>*a*</p>\n<pre>b&#10;\nc</pre></div>\n\n<!-- note -->')
  expect(toMarkdown('', 'a')).toBe('')
})

it('keeps a merged heading when one of its columns is deleted', () => {
  const text = document.createElement('div')
  text.innerHTML = '<table><tbody><tr><th colspan="2">Size</th></tr><tr><td>S</td><td>M</td></tr></tbody></table>'
  editTable(text.querySelector('td') as HTMLTableCellElement, 'deleteColumn')
  expect([text.textContent, text.querySelector('th')?.colSpan]).toEqual(['SizeM', 1])
})
