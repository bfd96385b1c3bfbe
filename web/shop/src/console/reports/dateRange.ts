/** The calendar of the reports. A day is written `2026-11-20`, and is in the shop's time zone. */
import { localMinute, readLocalMinute } from '../parts/time/localTime'

export const MAX_DAYS = 366
const DAY_MS = 86_400_000

export interface Period {
  from: string
  /** Inclusive. */
  to: string
}

export interface Range extends Period {
  /** A key of `PRESETS`, `custom`, or `all` for a list without dates. */
  name: string
  /** The length of the month, quarter or year that the range is part of. */
  months?: number
}

const addDays = (day: string, count: number) => new Date(Date.parse(day) + count * DAY_MS).toISOString().slice(0, 10)
const monthOf = (day: string) => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1
const firstOf = (month: number) => `${String(Math.floor(month / 12)).padStart(4, '0')}-${String((month % 12) + 1).padStart(2, '0')}-01`
const lastOf = (month: number) => addDays(firstOf(month + 1), -1)
const earliest = (a: string, b: string) => (a < b ? a : b)
/** A day that the other month lacks becomes its last. */
const addMonths = (day: string, count: number) => earliest(firstOf(monthOf(day) + count).slice(0, 8) + day.slice(8), lastOf(monthOf(day) + count))

export const isDay = (text: string) => /^[12]\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)) && addDays(text, 0) === text
export const daysIn = ({ from, to }: Period) => (Date.parse(to) - Date.parse(from)) / DAY_MS + 1

const days = (count: number, ago = 0) => (today: string) => ({ from: addDays(today, 1 - count - ago), to: addDays(today, -ago) })
const calendar = (months: number, ago: number) => (today: string) => {
  const first = monthOf(today) - (monthOf(today) % months) - ago * months
  return { from: firstOf(first), to: earliest(lastOf(first + months - 1), today), months }
}

export const PRESETS = new Map<string, (today: string) => Omit<Range, 'name'>>([
  ['today', days(1)],
  ['yesterday', days(1, 1)],
  ['last7', days(7)],
  ['last30', days(30)],
  ['last90', days(90)],
  ['thisMonth', calendar(1, 0)],
  ['lastMonth', calendar(1, 1)],
  ['thisQuarter', calendar(3, 0)],
  ['lastQuarter', calendar(3, 1)],
  ['thisYear', calendar(12, 0)],
  ['lastYear', calendar(12, 1)],
])

/** The range that a URL names, or else `fallback`. Only with `all` may its ends be open. Older links have `days`. */
export function rangeOf(query: Record<'range' | 'from' | 'to' | 'days', string>, today: string, fallback: string): Range {
  const { from, to } = query
  const named = [query.range, query.days === '1' ? 'today' : `last${query.days}`].find((name) => PRESETS.has(name))
  const name = named ?? (from || to || query.range === 'custom' ? 'custom' : fallback)
  const preset = PRESETS.get(name)
  if (preset) return { name, ...preset(today) }
  return fallback === 'all' ? { name, from, to } : { name, from: from || `${(to || today).slice(0, 8)}01`, to: to || today }
}

/** Why the API would reject a period, as a key below `consoleReports.problems`. */
export function problemOf(period: Period) {
  if (!isDay(period.from) || !isDay(period.to) || period.from > period.to) return 'invalid'
  return daysIn(period) > MAX_DAYS ? 'tooLong' : null
}

export const COMPARISONS = ['previous', 'year', 'none'] as const

/** The period to compare a valid range with. If the range is in progress, it ends at the same time on the shop's clock. */
export function earlierOf(range: Range, comparison: 'previous' | 'year', now: Date, timeZone: string): Period & { until: string | null } {
  const isWholeMonths = range.from.endsWith('-01') && range.to === lastOf(monthOf(range.to)) && (range.name === 'custom' || !!range.months)
  const months = comparison === 'year' ? 12 : (range.months ?? (isWholeMonths ? monthOf(range.to) - monthOf(range.from) + 1 : 0))
  const back = (day: string) => (months ? addMonths(day, -months) : addDays(day, -daysIn(range)))
  const minute = localMinute(now, timeZone)
  const today = minute.slice(0, 10)
  const isInProgress = range.from <= today && today <= range.to
  const from = back(range.from)
  const end = isInProgress ? back(today) : isWholeMonths ? lastOf(monthOf(range.to) - months) : back(range.to)
  // A leap day can make the earlier period too long.
  const to = earliest(end, addDays(from, MAX_DAYS - 1))
  // On 30 March, all of February has passed.
  if (!isInProgress || (months && from < to && to.slice(8) !== today.slice(8))) return { from, to, until: null }
  // A clock change may have skipped this time on the earlier day.
  const until = readLocalMinute(to + minute.slice(10), timeZone) ?? new Date(now.getTime() - Date.parse(today) + Date.parse(to)).toISOString()
  return { from, to, until }
}

/** Divides a period into a chart's bars: days, weeks or months, depending on the length of `like`. */
export function barsOf(period: Period, like = period): Period[] {
  const length = daysIn(like)
  const start = (index: number) => (length > 183 ? addMonths(period.from, index) : addDays(period.from, index * (length > 62 ? 7 : 1)))
  const bars: Period[] = []
  while (start(bars.length) <= period.to) bars.push({ from: start(bars.length), to: earliest(addDays(start(bars.length + 1), -1), period.to) })
  return bars
}

/** The bars of a single day, as times on the shop's clock. */
export const HOURS = Array.from({ length: 24 }, (_, hour) => String(hour).padStart(2, '0')).map((hour) => ({ from: `${hour}:00`, to: `${hour}:59` }))

export const timeUnitOf = (period: Period) => (period.from === period.to ? 'HOUR' : 'DAY')
export const labelOf = ({ from, to }: Period, format: (day: string) => string) => [...new Set([from, to])].map(format).join(' – ')

/** The sum of the values in each bar. Each is `at` a day, or at a time for `HOURS`. */
export const sumsIn = (bars: readonly Period[], values: readonly { at: string; value: number }[]) =>
  bars.map(({ from, to }) => values.reduce((sum, { at, value }) => (from <= at && at <= to ? sum + value : sum), 0))
