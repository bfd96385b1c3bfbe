import { expect, it } from 'vitest'
import { csvDecimal, writeCarrierCsv, writeCsv } from './csv'

it.each(['=3+4', ' @A1', 'Example;=3+4;', 'a,+A1', 'a\t-A1', 'a\n=1', 'a;"=1'])('%j is no formula with any separator', (text) => {
  for (const file of [writeCsv(['a'], [[text]], 'en-GB'), writeCsv(['a'], [[text]], 'de-DE'), writeCarrierCsv(['a'], [[text]], 'en-GB')]) {
    expect(file.split(/[,;\t\n]/).filter((cell) => /^[ "]*[=+\-@]/.test(cell))).toEqual([])
  }
})

it('a carrier gets phone numbers and postal codes unchanged', () => {
  const row = ['+49 (351) 12-34', '01067', csvDecimal('1.5', 'de-DE')]
  expect(writeCarrierCsv(['a', 'b', 'c'], [row], 'de-DE')).toBe('\uFEFFa;b;c\n+49 (351) 12-34;01067;"1,5"')
})
