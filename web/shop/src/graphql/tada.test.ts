import { print } from 'graphql'
import { expect, expectTypeOf, it } from 'vitest'
import { graphql } from './tada'
import type { ResultOf } from './tada'

it('a shared fragment is typed and sent as its fields', () => {
  const spread = graphql('fragment Price on Product @_unmask { price { ...MoneyFields } }')
  const written = graphql('fragment Price on Product @_unmask { price { amount currencyCode } }')
  expect(print(spread)).toBe(print(written))
  expectTypeOf<ResultOf<typeof spread>>().toEqualTypeOf<ResultOf<typeof written>>()
})

it('a fragment whose name only starts like a shared one stays a spread', () => {
  const amount = graphql('fragment MoneyFieldsShort on Money @_unmask { amount }')
  const price = graphql('fragment Price on Product { price { ...MoneyFieldsShort } }', [amount])
  expect(print(price)).toContain('...MoneyFieldsShort')
})
