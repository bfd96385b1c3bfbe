/** The shop's zone until it chooses one. A shop that wants UTC chooses `Etc/UTC`. */
export const UNCHOSEN_ZONE = 'UTC'
const UTC = 'Etc/UTC'

/** The zone to propose. A browser that cannot tell its own reports `Etc/Unknown`. */
export function browserZone(): string {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  return [UNCHOSEN_ZONE, 'Etc/Unknown'].includes(timeZone) ? UTC : timeZone
}

/** The options of a select, which include its current value. */
export const zoneOptions = (current: string) =>
  [...new Set([UTC, ...Intl.supportedValuesOf('timeZone'), current])].map((value) => ({
    value,
    text: value.replaceAll('_', ' '),
  }))
