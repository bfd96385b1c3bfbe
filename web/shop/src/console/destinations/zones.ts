import type { ResultOf } from '@/graphql/tada'
import type { DestinationTableQuery } from './documents'

type Row = ResultOf<typeof DestinationTableQuery>['destinations'][number]

/** A zone has the settings of its first country. Its `countries` can differ in their tax rate. */
export type Zone = Row & { countries: Row[] }

/** A country can be in one zone per currency. */
export const keyOf = ({ countryCode, shipping }: Pick<Row, 'countryCode' | 'shipping'>) => `${countryCode ?? ''} ${shipping.currencyCode}`

/** Joins the countries that were saved as one zone. */
export function zonesOf(rows: readonly Row[]): Zone[] {
  const zones = new Map<string, Zone>()
  for (const row of rows) {
    const key = row.zoneId ?? keyOf(row)
    const zone = zones.get(key) ?? { ...row, countries: [] }
    zone.countries.push(row)
    zones.set(key, zone)
  }
  return [...zones.values()]
}

/** The countries of all zones but `zone`. */
export const outside = (zones: readonly Zone[], zone: Zone | null) => zones.flatMap((other) => (zone && keyOf(other) === keyOf(zone) ? [] : other.countries))
