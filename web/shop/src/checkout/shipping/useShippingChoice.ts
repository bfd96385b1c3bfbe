import { computed, watch } from 'vue'
import type { Ref } from 'vue'
import type { ShippingOption } from '../prices/useCharges'
import type { Entered } from '../useEntered'

/**
 * The shopper's choice among a country's shipping methods. The first available one is preselected. A chosen method
 * that becomes unavailable stays chosen, and `isUnavailable` asks for another. Only a method that a new `address` does
 * not have at all is replaced.
 */
export function useShippingChoice(
  entered: Ref<Entered>,
  countryCode: Readonly<Ref<string>>,
  currentOptions: Readonly<Ref<readonly ShippingOption[] | undefined>>,
  isUnderWay: Ref<boolean>,
  address: Readonly<Ref<string>>,
) {
  /** Null means the zone's default, which the first quote already has. Its id would repeat that quote. */
  const methodId = computed({
    get: () => entered.value.shippingMethods?.[countryCode.value] ?? null,
    set: (id: string | null) => (entered.value.shippingMethods = { ...entered.value.shippingMethods, [countryCode.value]: id }),
  })
  // The list stays on the page while the quote for another of its methods loads.
  const known = computed<{ countryCode: string; options: readonly ShippingOption[] } | undefined>((last) =>
    currentOptions.value ? { countryCode: countryCode.value, options: currentOptions.value } : last,
  )
  const options = computed(() => (known.value?.countryCode === countryCode.value ? known.value.options : []))

  const preselected: Record<string, string | undefined> = {}
  let quotedAddress = address.value
  watch(currentOptions, (offered) => {
    if (!offered || isUnderWay.value) return
    const held = methodId.value ?? preselected[countryCode.value]
    if (held && quotedAddress !== address.value && !offered.some(({ id }) => id === held)) {
      preselected[countryCode.value] = undefined
      methodId.value = null
    }
    quotedAddress = address.value
    const first = offered.find(({ available }) => available)
    if (offered.length === 0 && methodId.value) methodId.value = null
    if (!first || methodId.value || (offered.length === 1 && first.isDefault)) return
    const id = (preselected[countryCode.value] ??= first.id)
    if (id !== first.id || !first.isDefault) methodId.value = id
  })

  const chosen = computed(() => options.value.find(({ id, isDefault }) => (methodId.value ? id === methodId.value : isDefault)))
  const isUnavailable = computed(() => options.value.length > 0 && !chosen.value?.available)
  return { methodId, options, chosen, isUnavailable }
}
