import { readFileSync } from 'node:fs'
import { buildSchema, findBreakingChanges, parse, validate, validateSchema } from 'graphql'
import { expect, it } from 'vitest'

const read = (path: string) => readFileSync(`../../${path}`, 'utf8')
const schema = buildSchema(read('gateway/storefront.graphql'))

it('is a valid part of the whole schema', () => {
  expect(validateSchema(schema)).toEqual([])
  expect(findBreakingChanges(schema, buildSchema(read('gateway/schema.graphql')))).toEqual([])
})

it('covers the examples of the manual', () => {
  const examples = read('docs/developers/storefront.md').match(/(?<=```graphql)[^`]+/g)
  expect(examples?.map((text) => validate(schema, parse(text)))).toEqual([[], []])
})
