import { expect, it } from 'vitest'
import { avoids, exclusionsOf, gapsOf } from './places'
import type { Places } from './places'

const method = (places: Partial<Places>): Places => ({ regions: [], excludedRegions: [], postalCodes: [], excludedPostalCodes: [], ...places })
const islands = method({ postalCodes: ['27498', '2594*', '26465...26579'] })
const standard = method({ excludedPostalCodes: ['10115', ...islands.postalCodes] })

it('knows whether a method is closed to the places of another', () => {
  expect(avoids(standard, islands)).toBe(true)
  expect(avoids(method({ excludedPostalCodes: ['25...27'] }), islands)).toBe(true)
  expect(avoids(method({ excludedPostalCodes: ['27498', '25941', '26*'] }), islands)).toBe(false)
  expect(avoids(standard, method({ postalCodes: ['ES-07000...07999'] }))).toBe(false)
  expect(avoids(standard, method({}))).toBe(false)
})

it('moves exclusions with the places of a method, and keeps the others', () => {
  const edited = method({ postalCodes: ['27498', '18565'] })
  expect(exclusionsOf(standard, islands, edited, []).excludedPostalCodes).toEqual(['10115', '27498', '18565'])
  expect(exclusionsOf(standard, islands, null, [islands]).excludedPostalCodes).toEqual(standard.excludedPostalCodes)
})

it('does not close a whole region for a method that serves a few of its postal codes', () => {
  const added = method({ regions: ['CA'], postalCodes: ['90704'] })
  expect(exclusionsOf(method({}), null, added, [])).toEqual({ excludedRegions: [], excludedPostalCodes: ['90704'] })
})

it('finds the excluded places that no method serves', () => {
  expect(gapsOf([standard, islands])).toEqual(['10115'])
  expect(gapsOf([standard, method({})])).toEqual([])
  expect(gapsOf([method({ excludedRegions: ['AK', 'HI'] }), method({ regions: ['HI'] })])).toEqual(['AK'])
  expect(gapsOf([method({ excludedPostalCodes: ['25*'] }), method({ postalCodes: ['25*'], excludedPostalCodes: ['25999'] })])).toEqual(['25999'])
})
