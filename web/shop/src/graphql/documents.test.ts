import { readFileSync } from 'node:fs'
import { isObjectType, Kind, validate } from 'graphql'
import type { DocumentNode } from 'graphql'
import { expect, it } from 'vitest'
import { generate, readSchema } from '../../scripts/generate.js'
import { PRICED_PER_REQUEST } from './cache'

const schema = readSchema()

const modules = import.meta.glob<Record<string, DocumentNode>>('../**/*{d,D}ocuments.ts', { eager: true })
const operations = Object.entries(modules)
  .flatMap(([file, documents]) => Object.entries(documents).map(([name, document]) => ({ file, name, document })))
  .filter(({ document }) => document.definitions.some((definition) => definition.kind === Kind.OPERATION_DEFINITION))

it.each(operations)('$name in $file is valid against the schema', ({ document }) => {
  expect(validate(schema, document).map((error) => error.message)).toEqual([])
})

it('the generated files match the schema (if not, run `npm run generate`)', () => {
  for (const [path, content] of generate()) expect(readFileSync(path, 'utf8') === content, path).toBe(true)
})

it('the cache shares no object by an id that an app has chosen', () => {
  const types = Object.values(schema.getTypeMap()).filter(isObjectType)
  const local = types.filter((type) => String(type.getFields().id?.type ?? 'ID!') !== 'ID!')
  expect(PRICED_PER_REQUEST).toEqual(expect.arrayContaining(local.map(({ name }) => name)))
})
