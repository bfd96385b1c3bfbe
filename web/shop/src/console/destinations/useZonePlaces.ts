import { computed } from 'vue'
import { useCountry } from '@/checkout/address/useCountry'
import type { Zone } from './zones'

const SHOWN_PLACES = 8

/** The regions of a zone that is one country, and a short text for a list of regions and postal codes. */
export function useZonePlaces(zone: () => Zone, isNeeded = () => true) {
  const { rules } = useCountry(() => (isNeeded() && zone().countries.length === 1 && zone().countryCode) || '')
  const regions = computed(() => rules.value?.regions ?? [])
  const nameOf = (place: string) => regions.value.find(({ code }) => code === place)?.name ?? place
  const textOf = (places: readonly string[]) => places.slice(0, SHOWN_PLACES).map(nameOf).join(', ') + (places.length > SHOWN_PLACES ? ' …' : '')
  return { regions, textOf }
}
