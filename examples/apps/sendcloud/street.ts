// Carriers want the house number apart from the street, and the shop has both in free text.
import type { Address } from './protocol.ts'

const NUMBER_FIRST = ['AU', 'CA', 'FR', 'GB', 'IE', 'LU', 'MC', 'NZ', 'US']
const UNIT = String.raw`(?:apartment|app|apt|boîte|bte|bus|etage|flat|floor|og|piso|stiege|stock|suite|top|unit|whg|wohnung)\b`
const PARTS = String.raw`(?:\s?[-/]\s?[\p{L}\d]{1,4})*`
// Divided plots, as in "Probeweg 1 1/3" and "Am Hof 12 ½".
const FRACTION = String.raw`(?:\s\d/\d{1,2}(?![\d/])|\s?[¼½¾⅓⅔])?`
const NUMBER = String.raw`\d+${FRACTION}(?:\s?(?:bis|ter|hs|[IV]{2,3}|\p{L}))?${PARTS}`
const pattern = (source: string) => new RegExp(`^${source}$`, 'iu')

// "Am Hof 12 a", "Calle Mayor 5, 3º B" and "Wetstraat 16 bus 3", but the last number of "Via 4 Novembre 12".
const TRAILING = pattern(String.raw`(?<street>.*?\p{L}.*?)[\s,]*(?<!\d)(?<number>${NUMBER})(?:(?:\s?,\s?|\s(?=${UNIT}|\D+$))(?<rest>.+))?`)
// "12 bis rue Haute" and "Flat 2, 10 High Street", but not the Dutch ordinal in "2e Kruisstraat".
const LEADING = pattern(String.raw`(?:(?<rest>.+),\s?)??(?!\d+e\s)(?<number>\d+${FRACTION}(?:\s?(?:bis|ter)|\p{L})?${PARTS})[\s,]+(?<street>.*\p{L}.*)`)
const ONLY_NUMBER = pattern(String.raw`(?:n[or]\.?\s?)?(?<number>${NUMBER})`)
const ONLY_UNIT = pattern(`${UNIT}.*`)

/** Splits an address's lines without losing a word. `number` is undefined if neither line has a house number. */
export function splitStreet(address: Pick<Address, 'countryCode' | 'line1' | 'line2'>) {
  const tidy = (line: string | null) => (line ?? '').replace(/\s+/g, ' ').trim()
  const [line1, line2] = [tidy(address.line1), tidy(address.line2)]
  const patterns = NUMBER_FIRST.includes(address.countryCode) ? [LEADING, TRAILING] : [TRAILING, LEADING]
  const split = (line: string, other: string) => {
    const found = patterns.map((it) => it.exec(line)?.groups).find((groups) => groups?.street && !ONLY_UNIT.test(groups.street))
    return found && { street: found.street, number: found.number, extra: [found.rest, other].filter(Boolean).join(', ') }
  }
  const number = ONLY_NUMBER.exec(line2)?.groups?.number
  const apart = number ? { street: line1, number, extra: '' } : undefined
  return split(line1, line2) ?? apart ?? split(line2, line1) ?? { street: line1, number: undefined, extra: line2 }
}
