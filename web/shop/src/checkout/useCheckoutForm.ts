import { computed, reactive, ref, watch } from 'vue'
import type { Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { faultsOf } from '@/account/accountRules'
import { useSession } from '@/account/useSession'
import type { Cart } from '@/cart/useCart'
import { market } from '@/shop/market'
import { emptyAddress, toInput } from './address/address'
import { shipsNothing } from './shipping/destinations'
import type { Reach } from './shipping/destinations'
import { useAddressForm } from './address/useAddressForm'
import type { Entered } from './useEntered'

const MAX_NOTE_CHARS = 1_000

/** The checkout's contact, addresses and note. Every change is stored in `entered`. */
export function useCheckoutForm(entered: Ref<Entered>, cart: Ref<Cart | null>) {
  const { t } = useI18n()
  const { user } = useSession()
  const hasAccount = computed(() => user.value?.isGuest === false)
  const email = computed({ get: () => entered.value.email ?? user.value?.email ?? '', set: (text) => (entered.value.email = text) })
  const hasDownloads = computed(() => cart.value?.items.some(({ product }) => product?.download && !product.requiresShipping))
  const note = computed(() => entered.value.note?.trim() ?? '')

  // The default country depends on the shipping zones, which load later.
  const blank = { ...emptyAddress(), countryCode: '' }
  const shipping = useAddressForm('shipping', { ...blank, ...entered.value.address })
  // A country that was chosen since the last visit replaces that of a blank address.
  if (market.value.countryCode && !shipping.values.line1) shipping.setCountry('')
  const billing = useAddressForm('billing', { ...blank, ...entered.value.billing })
  /** If nothing ships, the first address is the only one, and is billed. */
  const isDigital = computed(() => shipsNothing(cart.value))
  const wantsBilling = ref(Boolean(entered.value.billing))
  const hasBilling = computed({ get: () => wantsBilling.value && !isDigital.value, set: (wants) => (wantsBilling.value = wants) })
  watch(hasBilling, () => void (billing.values.line1 || billing.setCountry(shipping.values.countryCode)))
  watch(
    () => ({ address: { ...shipping.values }, billing: wantsBilling.value ? { ...billing.values } : null }),
    (addresses) => Object.assign(entered.value, addresses),
  )

  // A note and a consent are for one order. A failed order reopens its cart, so they stay for the next try.
  watch(
    () => cart.value?.id,
    (id) => {
      const { sentCartId } = entered.value
      if (id && sentCartId && id !== sentCartId) Object.assign(entered.value, { note: '', fields: undefined, newsletter: false, reminder: undefined, downloadConsent: false, sentCartId: undefined })
    },
    { immediate: true },
  )

  const faultIf = (isInvalid: boolean, name: string) => (isInvalid ? [{ name, message: t(`checkout.errors.${name}`) }] : [])

  return reactive({
    hasAccount,
    hasDownloads,
    email,
    shipping,
    billing,
    hasBilling,
    isDigital,
    state: computed(() => ({ email: email.value, note: note.value, ...shipping.state, ...billing.state })),
    faults: (isServed: Reach['isServed']) => [
      ...faultIf(!hasAccount.value && faultsOf({ email: email.value }).length > 0, 'email'),
      ...shipping.faults(isServed),
      ...(hasBilling.value ? billing.faults() : []),
      ...faultIf([...note.value].length > MAX_NOTE_CHARS, 'note'),
    ],
    result: () => ({
      shippingAddress: toInput(shipping.result()),
      billingAddress: hasBilling.value ? toInput(billing.result()) : undefined,
      note: note.value || undefined,
      newsletterConsent: entered.value.newsletter || undefined,
      downloadConsent: (hasDownloads.value && entered.value.downloadConsent) || undefined,
    }),
  })
}
