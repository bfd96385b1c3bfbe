import { describe, expect, it } from 'vitest'
import { localMinute } from '../parts/time/localTime'
import { barsOf, earlierOf, problemOf, rangeOf, sumsIn } from './dateRange'

const ZONE = 'Europe/Berlin'
const read = (query: string, today: string, fallback = 'last30') =>
  rangeOf({ range: '', from: '', to: '', days: '', ...Object.fromEntries(new URLSearchParams(query)) }, today, fallback)

describe('a URL names a range', () => {
  it.each([
    ['', '2027-01-03', 'last30', '2026-12-05', '2027-01-03'],
    ['range=unknown', '2027-01-03', 'last30', '2026-12-05', '2027-01-03'],
    ['range=yesterday', '2028-03-01', 'yesterday', '2028-02-29', '2028-02-29'],
    ['range=thisMonth', '2027-03-31', 'thisMonth', '2027-03-01', '2027-03-31'],
    ['range=lastMonth', '2027-03-31', 'lastMonth', '2027-02-01', '2027-02-28'],
    ['range=lastMonth', '2028-03-31', 'lastMonth', '2028-02-01', '2028-02-29'],
    ['range=lastMonth', '2027-01-01', 'lastMonth', '2026-12-01', '2026-12-31'],
    ['range=thisQuarter', '2027-06-15', 'thisQuarter', '2027-04-01', '2027-06-15'],
    ['range=lastQuarter', '2027-02-10', 'lastQuarter', '2026-10-01', '2026-12-31'],
    ['range=thisYear', '2027-02-10', 'thisYear', '2027-01-01', '2027-02-10'],
    ['range=lastYear', '2029-02-10', 'lastYear', '2028-01-01', '2028-12-31'],
    ['days=1', '2027-01-03', 'today', '2027-01-03', '2027-01-03'],
    ['days=7', '2027-01-03', 'last7', '2026-12-28', '2027-01-03'],
    ['from=2026-11-02&to=2026-11-05', '2027-01-03', 'custom', '2026-11-02', '2026-11-05'],
    ['from=2026-11-02', '2027-01-03', 'custom', '2026-11-02', '2027-01-03'],
    ['to=2026-11-05', '2027-01-03', 'custom', '2026-11-01', '2026-11-05'],
  ])('?%s on %s', (query, today, name, from, to) => expect(read(query, today)).toMatchObject({ name, from, to }))

  it('whose ends can be open in a list', () => {
    expect(read('', '2027-01-03', 'all')).toEqual({ name: 'all', from: '', to: '' })
    expect(read('to=2026-11-05', '2027-01-03', 'all')).toEqual({ name: 'custom', from: '', to: '2026-11-05' })
  })
})

it.each([
  ['2028-01-01', '2028-12-31', null],
  ['2028-01-01', '2029-01-01', 'tooLong'],
  ['2027-01-02', '2027-01-01', 'invalid'],
  ['2027-02-29', '2027-03-05', 'invalid'],
  ['0002-01-01', '2027-03-05', 'invalid'],
  ['2027-01-01', '2027-13-01', 'invalid'],
  ['soon', '2027-03-05', 'invalid'],
])('the problem of %s to %s is %s', (from, to, problem) => expect(problemOf({ from, to })).toBe(problem))

it.each([
  ['range=today', 'previous', '2026-11-20T23:30Z', '2026-11-20', '2026-11-20', '2026-11-19T23:30:00.000Z'],
  ['range=yesterday', 'previous', '2026-11-20T12:00Z', '2026-11-18', '2026-11-18', null],
  // Summer time starts on 29 March 2026, which has no 02:30, and ends on 25 October, which has two.
  ['range=last7', 'previous', '2026-04-01T08:00Z', '2026-03-19', '2026-03-25', '2026-03-25T09:00:00.000Z'],
  ['range=today', 'previous', '2026-03-30T00:30Z', '2026-03-29', '2026-03-29', '2026-03-29T00:30:00.000Z'],
  ['range=today', 'previous', '2026-10-26T01:30Z', '2026-10-25', '2026-10-25', '2026-10-25T00:30:00.000Z'],
  ['range=last30', 'previous', '2027-06-30T10:00Z', '2027-05-02', '2027-05-31', '2027-05-31T10:00:00.000Z'],
  ['range=thisMonth', 'previous', '2027-02-28T11:00Z', '2027-01-01', '2027-01-28', '2027-01-28T11:00:00.000Z'],
  ['range=thisMonth', 'previous', '2027-03-30T10:00Z', '2027-02-01', '2027-02-28', null],
  ['range=lastMonth', 'previous', '2027-03-10T10:00Z', '2027-01-01', '2027-01-31', null],
  ['range=lastQuarter', 'previous', '2027-07-10T10:00Z', '2027-01-01', '2027-03-31', null],
  ['from=2027-03-01&to=2027-04-30', 'previous', '2027-07-10T10:00Z', '2027-01-01', '2027-02-28', null],
  ['from=2027-07-01&to=2027-07-31', 'previous', '2027-07-10T10:00Z', '2027-06-01', '2027-06-10', '2027-06-10T10:00:00.000Z'],
  ['from=2027-03-02&to=2027-03-04', 'previous', '2027-07-10T10:00Z', '2027-02-27', '2027-03-01', null],
  ['range=lastMonth', 'year', '2029-03-10T10:00Z', '2028-02-01', '2028-02-29', null],
  ['range=today', 'year', '2028-02-29T11:00Z', '2027-02-28', '2027-02-28', '2027-02-28T11:00:00.000Z'],
  ['from=2029-01-01&to=2030-01-01', 'year', '2030-07-10T10:00Z', '2028-01-01', '2028-12-31', null],
] as const)('?%s is compared with the %s period at %s', (query, comparison, time, from, to, until) => {
  const now = new Date(time)
  expect(earlierOf(read(query, localMinute(now, ZONE).slice(0, 10)), comparison, now, ZONE)).toEqual({ from, to, until })
})

it('a chart has bars of days, weeks or months, which hold each day once', () => {
  expect(barsOf({ from: '2028-02-01', to: '2028-02-29' })).toHaveLength(29)
  expect(barsOf({ from: '2027-01-01', to: '2027-03-31' }).at(-1)).toEqual({ from: '2027-03-26', to: '2027-03-31' })
  const months = barsOf({ from: '2028-01-01', to: '2028-12-31' })
  expect([months.length, months[1]]).toEqual([12, { from: '2028-02-01', to: '2028-02-29' }])
  const values = [{ at: '2028-01-31', value: 5 }, { at: '2028-03-01', value: 2 }, { at: '2028-03-31', value: -3 }]
  expect(sumsIn(months, values).slice(0, 4)).toEqual([5, 0, -1, 0])
})
