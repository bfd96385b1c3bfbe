import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions, standardCode } from '@/checkout/address/countries'
import type { Zone } from './zones'

const MAX_NAMED = 3

/** The names of countries and zones. No country stands for the rest of the world. */
export function useDestinationNames() {
  const { t, locale } = useI18n()
  const options = computed(() => [
    { value: '', text: t('consoleDestinations.elsewhere') },
    ...countryOptions(WORLD, locale.value),
  ])
  const nameOf = (countryCode: string | null) => options.value.find(({ value }) => value === standardCode(countryCode ?? ''))?.text ?? countryCode ?? ''

  function summaryOf(countryCodes: readonly (string | null)[]) {
    const names = countryCodes.slice(0, MAX_NAMED).map(nameOf).join(', ')
    return countryCodes.length > MAX_NAMED ? t('consoleDestinations.andMore', { names, count: countryCodes.length - MAX_NAMED }) : names
  }

  return {
    options,
    nameOf,
    summaryOf,
    /** The values of the texts that name a zone. */
    labelOf: (zone: Zone) => ({ country: zone.zoneName ?? summaryOf(zone.countries.map(({ countryCode }) => countryCode)), currency: zone.shipping.currencyCode }),
  }
}
