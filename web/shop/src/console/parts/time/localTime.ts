const formats = new Map<string, Intl.DateTimeFormat>()

/** A time as a clock in `timeZone` shows it: `2026-11-20 23:30:00`. */
export function localTime(time: Date, timeZone: string): string {
  // The Swedish format is ISO 8601 with a space.
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'medium', timeZone })
  formats.set(timeZone, format)
  return format.format(time)
}

/** Every time zone's offset is a multiple of this. */
export const OFFSET_STEP_MS = 900_000
const MAX_OFFSET_MS = 14 * 3_600_000

/** A time as the value of a `datetime-local` input: `2026-11-20T23:30`. */
export const localMinute = (time: Date, timeZone: string) => localTime(time, timeZone).slice(0, 16).replace(' ', 'T')

/** When a clock in `timeZone` first shows this minute. Null if it is invalid, or skipped by a clock change. */
export function readLocalMinute(minute: string, timeZone: string): string | null {
  const inUtc = Date.parse(`${minute}:00Z`)
  for (let at = inUtc - MAX_OFFSET_MS; at <= inUtc + MAX_OFFSET_MS; at += OFFSET_STEP_MS) {
    if (localMinute(new Date(at), timeZone) === minute) return new Date(at).toISOString()
  }
  return null
}
