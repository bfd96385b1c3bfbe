import { listOf } from '../taxes/taxRateForm'
import type { Method } from './methodForm'

export type Places = Pick<Method, 'regions' | 'excludedRegions' | 'postalCodes' | 'excludedPostalCodes'>

export const patternsOf = (text: string) => listOf(text, /[;,\n]/)

export const isLimited = ({ regions, postalCodes }: Places) => regions.length + postalCodes.length > 0

/** The lowest and the highest text that a region code or a postal code pattern matches. */
function boundsOf(pattern: string) {
  const [, country = '', from = '', to] = /^([A-Z]{2}-)?(.*?)\*?(?:\.\.\.(.*?)\*?)?$/.exec(pattern.toUpperCase()) ?? []
  return { low: country + from, high: country + (to ?? from) + (to || pattern.endsWith('*') ? '~' : '') }
}

/** A test of whether one of the patterns matches every code that another pattern does. */
function within(patterns: readonly string[]) {
  const all = patterns.map(boundsOf)
  return (pattern: string) => {
    const { low, high } = boundsOf(pattern)
    return all.some((it) => it.low <= low && high <= it.high)
  }
}

/** An address must meet both limits of a method, so its postal codes alone describe it if it has any. */
const ownOf = ({ regions, postalCodes }: Places) => ({ regions: postalCodes.length > 0 ? [] : regions, postalCodes })

/** Whether `other` is unavailable in all the places that `method` is limited to. */
export const avoids = (other: Places, method: Places) =>
  isLimited(method) && ownOf(method).regions.every(within(other.excludedRegions)) && method.postalCodes.every(within(other.excludedPostalCodes))

/** The exclusions of `other` with the places of `added`, and without those that only `dropped` has and no `sibling`. */
export function exclusionsOf(other: Places, dropped: Places | null, added: Places | null, siblings: readonly Places[]) {
  const changed = (excluded: readonly string[], list: 'regions' | 'postalCodes') => {
    const [gone = [], fresh = [], ...rest] = [dropped, added, ...siblings].map((it) => (it ? ownOf(it)[list] : []))
    const isKept = (place: string) => !gone.includes(place) || [fresh, ...rest].some((it) => it.includes(place))
    return [...new Set([...excluded.filter(isKept), ...fresh])]
  }
  return { excludedRegions: changed(other.excludedRegions, 'regions'), excludedPostalCodes: changed(other.excludedPostalCodes, 'postalCodes') }
}

/** The places that one of the methods excludes, and that none of them is known to serve. */
export function gapsOf(methods: readonly Places[]) {
  const gaps = (list: 'regions' | 'postalCodes', excluded: 'excludedRegions' | 'excludedPostalCodes') =>
    methods.reduce(
      (left, method) => {
        const isOpen = isLimited(method) ? within(ownOf(method)[list]) : () => true
        const isExcluded = within(method[excluded])
        return left.filter((place) => !isOpen(place) || isExcluded(place))
      },
      [...new Set(methods.flatMap((method) => method[excluded]))],
    )
  return [...gaps('regions', 'excludedRegions'), ...gaps('postalCodes', 'excludedPostalCodes')]
}
