import { useFormat } from '@/ui/useFormat'
import { inWords, scaleOf } from './durations'

const RECENT_DAYS = 60

/** Formats times and durations for the console. */
export function useTimes() {
  const { textRegion, formatDate } = useFormat()
  const unit = (value: number, name: string, digits = 0) =>
    new Intl.NumberFormat(textRegion.value, {
      style: 'unit',
      unit: name,
      unitDisplay: 'narrow',
      maximumFractionDigits: digits,
    }).format(value)

  return {
    /** `12 ms`, `1.4 s`, `3 min 5 s`, `2 d 4 h`: the two largest units. */
    duration: (ms: number) => inWords(ms, unit),
    /** `3 minutes ago`, or the date if it is not recent. */
    ago: (iso: string, now = Date.now()) => {
      const { value, unit: name } = scaleOf(now - Date.parse(iso))
      if (name === 'day' && value > RECENT_DAYS) return formatDate(iso, { dateStyle: 'medium' })
      return new Intl.RelativeTimeFormat(textRegion.value, { numeric: 'auto', style: 'short' }).format(-value, name)
    },
    /** `14:03:07.125` */
    clock: (iso: string) =>
      formatDate(iso, {
        hour: '2-digit',
        minute: '2-digit',
        second: '2-digit',
        fractionalSecondDigits: 3,
        hour12: false,
      }),
    /** `20 Nov 2026, 14:03:07` */
    full: (iso: string) => formatDate(iso, { dateStyle: 'medium', timeStyle: 'medium' }),
  }
}
