import { describe, expect, it } from 'vitest'
import { parseTracking } from './tracking'

describe('tracking input', () => {
  it.each([
    ['nothing at all', ['', ' ', ''], null],
    ['carrier and number', [' DHL ', '123 ', ''], { carrier: 'DHL', number: '123', url: null }],
    ['a link, too', ['DHL', '123', ' https://dhl.de/123 '], { carrier: 'DHL', number: '123', url: 'https://dhl.de/123' }],
    ['a number without its carrier', ['', '123', ''], undefined],
    ['a link alone', ['', '', 'https://dhl.de/123'], undefined],
    ['a link that is none', ['DHL', '123', 'javascript:alert(1)'], undefined],
  ])('is %s', (_, [carrier = '', number = '', url = ''], expected) => {
    expect(parseTracking({ carrier, number, url })).toEqual(expected)
  })
})
