import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Cart } from '@/cart/useCart'
import { toInput } from './address'
import { destinationOf, taxKindOf } from './destinations'
import { openSteps, stepOf } from './steps'
import type { Step } from './steps'
import { useCharges } from './useCharges'
import { useDestinations } from './useDestinations'
import { useEntered } from './useEntered'
import { useReach } from './useReach'
import { useShippingChoice } from './useShippingChoice'

/** The current checkout step, the countries that the cart can ship to, and the charges. */
export function useSteps(cart: Ref<Cart | null>, isUnderWay: Ref<boolean>) {
  const route = useRoute()
  const router = useRouter()
  const entered = useEntered()
  const { destinations, error: destinationsError, refresh: refreshDestinations } = useDestinations()

  const currencyCode = computed(() => cart.value?.total.currencyCode ?? '')
  /** Served countries depend on the cart's currency, so they are not checked before the cart has loaded. */
  const usable = computed(() => (currencyCode.value && destinations.value) || [])
  const { reach, isLoading } = useReach(cart, usable)
  /** A checkout in progress stays on its step, even if the zones change. */
  const open = computed(() => openSteps(entered.value, isUnderWay.value || isLoading.value ? undefined : reach.value.isServed))
  const step = computed(() => stepOf(String(route.params.step), open.value))
  const goTo = (next: Step) => router.push({ name: 'checkout', params: { step: next } })

  /** The country in the form, so that its charges show at once. */
  const chosenCountry = ref('')
  const countryCode = computed(() =>
    step.value === 'address' ? chosenCountry.value : (entered.value.address?.countryCode ?? ''),
  )
  const delivery = computed(() => {
    const { address, shippingMethods } = entered.value
    // Tax can depend on the whole address, which the quote must get exactly as the checkout does.
    const place = address?.countryCode === countryCode.value ? toInput(address) : null
    return {
      countryCode: countryCode.value,
      regionCode: place?.regionCode ?? null,
      postalCode: place?.postalCode || null,
      city: place?.city || null,
      shippingMethodId: shippingMethods?.[countryCode.value] ?? null,
    }
  })
  const { charges, prices, codes, currentOptions, isGone, error: chargesError, refresh: refreshCharges } = useCharges(cart, delivery)
  const shipping = useShippingChoice(entered, countryCode, currentOptions, isUnderWay)
  // A country without a quote means that the zones are outdated.
  watch(charges, (quote) => void (quote === null && refreshDestinations()))

  return {
    entered,
    open,
    step,
    goTo,
    reach,
    /** Whether the shipping zones have loaded. */
    isReachKnown: computed(() => destinations.value !== undefined && !isLoading.value),
    chosenCountry,
    charges,
    prices,
    codes,
    shipping,
    isGone,
    taxKind: computed(() => taxKindOf(destinationOf(usable.value, currencyCode.value, countryCode.value))),
    termsFault: computed(() => (destinations.value ? chargesError.value : destinationsError.value)),
    refreshTerms: () => Promise.all([refreshDestinations(), refreshCharges()]),
  }
}
