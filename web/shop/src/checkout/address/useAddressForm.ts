import { computed, reactive, ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { faultsOf, withoutUnused } from './address'
import type { AddressForm } from './address'
import { findRegion } from './countryRules'
import type { Reach } from '../shipping/destinations'
import { useCountry } from './useCountry'

/** One address in a form: its values, its country's rules and its errors. */
export function useAddressForm(section: 'shipping' | 'billing', initial: AddressForm) {
  const { t } = useI18n()
  const values = ref(initial)
  const { rules, latest } = useCountry(() => values.value.countryCode)
  /** A field's name in the form, which is also the path that `ofAddress` gives its errors. */
  const nameOf = (field: string) => (section === 'billing' ? `billingAddress.${field}` : field)

  // Autofill gives a region's name, and may do so before the country's list is loaded.
  watchEffect(() => {
    const region = findRegion(rules.value, values.value.regionCode)
    if (region) values.value.regionCode = region.code
  })

  function setCountry(code: string) {
    // Another country may use the same code for another region.
    if (code !== values.value.countryCode && findRegion(rules.value, values.value.regionCode)) values.value.regionCode = ''
    values.value.countryCode = code
  }

  return reactive({
    section,
    values,
    rules: latest,
    nameOf,
    setCountry,
    state: computed(() => Object.fromEntries(Object.entries<string>({ ...values.value }).map(([name, text]) => [nameOf(name), text]))),
    faults: (isServed?: Reach['isServed']) =>
      faultsOf(values.value, isServed, rules.value).map(({ name, key }) => ({
        name: nameOf(name),
        message: t(key, { example: rules.value?.postalCodeExample ?? '' }),
      })),
    result: () => withoutUnused(values.value, rules.value),
  })
}

export type AddressFormState = ReturnType<typeof useAddressForm>
