import { OFFSET_STEP_MS } from '../parts/time/localTime'

const DAY = /^\d{4}-\d{2}-\d{2}$/
const DAY_MS = 86_400_000

/** The start of the first day and the end of the last in a time zone; null where no day is set. */
export function span(first: string, last: string, timeZone = 'UTC'): { from: string | null; to: string | null } {
  return { from: startOf(first, 0, timeZone), to: startOf(last, 1, timeZone) }
}

/** The start of the day `later` days after `day`. Searched for, because a clock change can skip or repeat midnight. */
function startOf(day: string, later: number, timeZone: string): string | null {
  const inUtc = DAY.test(day) ? Date.parse(`${day}T00:00:00Z`) + later * DAY_MS : NaN
  if (Number.isNaN(inUtc)) return null
  const weekday = new Intl.DateTimeFormat('en', { weekday: 'short', timeZone })
  const wanted = new Intl.DateTimeFormat('en', { weekday: 'short', timeZone: 'UTC' }).format(inUtc)
  let start = inUtc - DAY_MS
  while (start < inUtc + DAY_MS && weekday.format(start) !== wanted) start += OFFSET_STEP_MS
  return new Date(start).toISOString()
}
