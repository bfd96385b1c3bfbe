import { expect, it } from 'vitest'
import { span } from './days'

it('a period includes its last day', () => {
  expect(span('2026-11-18', '2026-11-20')).toEqual({ from: '2026-11-18T00:00:00.000Z', to: '2026-11-21T00:00:00.000Z' })
})

it.each(['', 'yesterday', '2026-13-40'])('%j sets no bound', (day) => {
  expect(span(day, day)).toEqual({ from: null, to: null })
})

it.each([
  ['America/New_York', '2026-03-08', '2026-03-08T05:00:00.000Z', '2026-03-09T04:00:00.000Z'],
  ['Asia/Kathmandu', '2026-03-08', '2026-03-07T18:15:00.000Z', '2026-03-08T18:15:00.000Z'],
])('in %s, %s lasts from %s to %s', (timeZone, day, from, to) => {
  expect(span(day, day, timeZone)).toEqual({ from, to })
})
