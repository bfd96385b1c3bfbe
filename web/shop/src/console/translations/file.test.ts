import { expect, it } from 'vitest'
import { decode, split } from './file'

it('splits a large file between rows, and keeps its headings and line numbers', () => {
  const head = 'ID;Field;Translation\n'
  const file = `${head}a;name;"one,\ntwo"\nb;name;B\nc;name;C\n`
  expect(split(file)).toEqual([file])
  expect(split(file, { rows: 2, characters: 99 })).toEqual([`${head}a;name;"one,\ntwo"\nb;name;B\n`, `${head}\n\n\nc;name;C\n`])
  expect(split(file, { rows: 9, characters: 5 })).toHaveLength(3)
})

it('reads Unicode and refuses other encodings', () => {
  const files = [[0xef, 0xbb, 0xbf, 0xc3, 0xa9], [0xff, 0xfe, 0xe9, 0], [0xe9]]
  expect(files.map((bytes) => decode(new Uint8Array(bytes)))).toEqual(['é', 'é', null])
})
