import { expect, it } from 'vitest'
import { lacksHouseNumber, suggestEmail } from './typos'

it.each([
  ['gmial.com', 'gmail.com'],
  ['GMAI.com', 'gmail.com'],
  ['gmail.co', 'gmail.com'],
  ['gnail.con', 'gmail.com'],
  ['hotmaill.fr', 'hotmail.fr'],
  ['tonline.de', 't-online.de'],
  ['example.con', 'example.com'],
])('suggests for %s the domain %s', (typed, meant) => expect(suggestEmail(`Ada@${typed}`)).toBe(`Ada@${meant}`))

it.each(['', 'ada', 'a@Gmail.com', 'a@mail.com', 'a@hotmail.be', 'a@gmx.at', 'a@prost.example'])('leaves "%s" alone', (email) => {
  expect(suggestEmail(email)).toBeUndefined()
})

it('finds a house number in either line and any script', () => {
  const lacks = (line1: string, line2 = '') => lacksHouseNumber({ line1, line2 })
  expect([lacks('Am Hof'), lacks(''), lacks('Am Hof', '1a'), lacks('銀座４')]).toEqual([true, false, false, false])
})
