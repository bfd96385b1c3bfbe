import { readFileSync } from 'node:fs'
import { formatDocument, stringifyDocument } from '@urql/core'
import { buildSchema, parse, validate } from 'graphql'
import { expect, it } from 'vitest'
import { GuestMutation } from '@/account/documents'
import { AddToCartMutation } from '@/cart/documents'
import { ApplyDiscountCodeMutation, ChargesQuery, CheckoutMutation } from '@/checkout/documents'
import { OrderQuery, OrderStatusSubscription } from '@/orders/documents'

it('gives `bench purchase` the texts of the documents (if not, run `npm run generate`)', async () => {
  const documents = {
    add_to_cart: AddToCartMutation,
    apply_code: ApplyDiscountCodeMutation,
    charges: ChargesQuery,
    continue_as_guest: GuestMutation,
    checkout: CheckoutMutation,
    order: OrderQuery,
    order_status: OrderStatusSubscription,
  }
  const texts = Object.entries(documents).map(([name, document]) => [name, stringifyDocument(formatDocument(document as never))])
  const file = `${JSON.stringify(Object.fromEntries(texts), null, 2)}\n`
  await expect(file).toMatchFileSnapshot('../../../../cli/commands/src/bench/storefront.json')
})

it.each(['cli/tests/release/0.2.0', 'gateway'])('gives `bench purchase --against` documents that fit the schema in %s', (folder) => {
  const read = (path: string) => readFileSync(`../../${path}`, 'utf8')
  const schema = buildSchema(read(`${folder}/schema.graphql`))
  const documents: Record<string, string> = JSON.parse(read('cli/commands/src/bench/storefront-0.2.0.json'))
  expect(Object.keys(documents)).toEqual(Object.keys(JSON.parse(read('cli/commands/src/bench/storefront.json'))))
  expect(Object.values(documents).flatMap((text) => validate(schema, parse(text)))).toEqual([])
})
