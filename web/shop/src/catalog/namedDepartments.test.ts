import { expect, it } from 'vitest'
import { isNamed } from './namedDepartments'

it.each([
  ['Coffee', 'cof', true],
  ['Coffee', 'Coffee beans', true],
  ['Wein', 'Rotwein', true],
  ['Alcohol-free', 'alcohol free wine', true],
  ['Tea', 'steam', false],
  ['Beer', 'Beerenauslese', false],
  ['Coffee', 'c', false],
  ['Coffee', '  ', false],
  ['–', 'tea', false],
])('category %j matches the search %j: %j', (name, search, is) => {
  expect(isNamed(name, search)).toBe(is)
})
