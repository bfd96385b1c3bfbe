import { localMinute, readLocalMinute } from '../parts/time/localTime'

const DAY_MS = 86_400_000

/** The last `days` days in the shop's time zone, and as many before them up to the same time of day. */
export function comparedPeriods(now: Date, days: number, timeZone: string) {
  const minute = localMinute(now, timeZone)
  const ago = (count: number) => new Date(Date.parse(minute.slice(0, 10)) - count * DAY_MS).toISOString().slice(0, 10)
  // A clock change may have skipped this time on the earlier day.
  const until = readLocalMinute(ago(days) + minute.slice(10), timeZone) ?? new Date(now.getTime() - days * DAY_MS).toISOString()
  return { from: ago(days - 1), to: ago(0), earlierFrom: ago(2 * days - 1), earlierTo: ago(days), until }
}

/** The change as a share of the earlier figure; null unless that is positive. */
export const changeOf = (now: number, earlier: number) => (earlier > 0 ? (now - earlier) / earlier : null)
