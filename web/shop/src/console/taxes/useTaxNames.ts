import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions } from '@/checkout/address/countries'
import type { TaxRate } from './taxRateForm'

/** The names of countries and tax rates. */
export function useTaxNames() {
  const { t, locale } = useI18n()
  const countries = computed(() => countryOptions(WORLD, locale.value))
  const countryOf = (code: string | null) =>
    code === null ? t('consoleTaxes.everyCountry') : (countries.value.find(({ value }) => value === code)?.text ?? code)

  /** The region, and the first postal codes and cities. */
  const areaOf = ({ regionCode, postalCodes, cities }: TaxRate) =>
    [regionCode, ...[postalCodes, cities].map((list) => list.slice(0, 3).join(', ') + (list.length > 3 ? ' …' : ''))]
      .filter(Boolean)
      .join(' · ')

  return {
    countries,
    countryOf,
    areaOf,
    nameOf: (rate: TaxRate) => [countryOf(rate.countryCode), areaOf(rate), rate.taxClass].filter(Boolean).join(', '),
  }
}
