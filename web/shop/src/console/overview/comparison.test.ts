import { expect, it } from 'vitest'
import { changeOf, comparedPeriods } from './comparison'

it.each([
  ['2026-11-20T23:30:00Z', 1, ['2026-11-21', '2026-11-21', '2026-11-20', '2026-11-20', '2026-11-19T23:30:00.000Z']],
  ['2026-04-01T08:00:00Z', 7, ['2026-03-26', '2026-04-01', '2026-03-19', '2026-03-25', '2026-03-25T09:00:00.000Z']],
  ['2026-03-30T00:30:00Z', 1, ['2026-03-30', '2026-03-30', '2026-03-29', '2026-03-29', '2026-03-29T00:30:00.000Z']],
])('at %s, the earlier period ends at the same time on the shop’s clock', (now, days, expected) => {
  expect(Object.values(comparedPeriods(new Date(now), days, 'Europe/Berlin'))).toEqual(expected)
})

it('a change needs a positive earlier figure', () => {
  expect([changeOf(15, 10), changeOf(0, 10), changeOf(5, 0), changeOf(5, -5)]).toEqual([0.5, -1, null, null])
})
