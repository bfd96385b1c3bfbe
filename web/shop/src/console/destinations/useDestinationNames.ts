import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions, standardCode } from '@/checkout/countries'

/** A zone's name: its country, or the rest of the world. */
export function useDestinationNames() {
  const { t, locale } = useI18n()
  const options = computed(() => [
    { value: '', text: t('consoleDestinations.elsewhere') },
    ...countryOptions(WORLD, locale.value),
  ])
  return {
    options,
    nameOf: (countryCode: string | null) =>
      options.value.find(({ value }) => value === standardCode(countryCode ?? ''))?.text ?? countryCode ?? '',
  }
}
