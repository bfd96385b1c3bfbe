import { expect, it } from 'vitest'
import { partsOf } from './fileParts'

it('splits a file between rows, and repeats its headings', () => {
  const [headings, first, second] = ['SKU;Name;Price\r\n', 'A;"Two\r\nlines";1,50\r\n', 'B;27" Gr\xF6\xDFe;2']
  expect(partsOf(headings + first + second, 40)).toEqual([
    { bytes: headings + first, skippedLines: 0 },
    { bytes: headings + second, skippedLines: 2 },
  ])
})

it('never splits an xlsx file', () => {
  expect(partsOf('PK\na\nb\nc', 6)).toBeNull()
  expect(partsOf('PK\na\n\n')).toEqual([{ bytes: 'PK\na\n\n', skippedLines: 0 }])
})
