import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { emptyAddress, toForm, toInput } from '@/checkout/address/address'
import type { Address } from '@/checkout/address/address'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { useShop } from '@/shop/useShop'
import type { Customer } from '../customers/useCustomers'
import { useProblemTexts } from '../parts/forms/problems'
import { formOf, problemsOf, stateOf, termsOf } from './draftForm'
import type { Draft } from './draftForm'
import { useMarketCurrency } from './useDrafts'

/** The editor's fields, their errors, and the input that they make. */
export function useDraftForm(draft: Draft | null, customer: Customer | null) {
  const { locale } = useI18n()
  const { shop } = useShop()
  const textsOf = useProblemTexts('consoleDrafts')
  const form = reactive(formOf(draft, locale.value))
  const shipping = useAddressForm('shipping', draft ? toForm(draft.shippingAddress) : emptyAddress())
  const billing = useAddressForm('billing', draft?.billingAddress ? toForm(draft.billingAddress) : emptyAddress())
  const hasBilling = ref(Boolean(draft?.billingAddress))
  const knownAddresses = shallowRef<readonly Address[]>(draft ? [draft.shippingAddress] : [])

  function chooseCustomer({ email, name, phone, addresses }: Customer) {
    form.email = email
    knownAddresses.value = addresses
    hasBilling.value = false
    shipping.values = addresses[0] ? toForm(addresses[0]) : { ...emptyAddress(), fullName: name ?? '', phone: phone ?? '' }
  }
  if (customer) chooseCustomer(customer)
  // Each country has its own shipping methods.
  watch(() => shipping.values.countryCode, () => (form.shippingMethodId = ''))

  const marketCurrency = useMarketCurrency(() => shipping.values.countryCode)
  /** Amounts that were entered and saved keep their currency. */
  const hadAmounts = form.lines.some(({ price }) => price) || form.shippingPrice !== '' || form.discountKind === 'amount'
  const currency = computed(() => {
    const ofProducts = form.lines.find(({ product }) => product)?.product?.price.currencyCode ?? shop.value.currency
    if (!marketCurrency.value || ofProducts !== shop.value.currency) return ofProducts
    const kept = hadAmounts && draft?.shippingAddress.countryCode === shipping.values.countryCode ? draft.items[0] : undefined
    return kept?.unitPrice.currencyCode ?? marketCurrency.value
  })
  const terms = computed(() => ({ ...termsOf(form, currency.value), shippingAddress: toInput(shipping.result()) }))
  const termErrors = () => [...shipping.faults(), ...textsOf(problemsOf(form, currency.value))]

  return reactive({
    form,
    shipping,
    billing,
    hasBilling,
    knownAddresses,
    currency,
    chooseCustomer,
    state: computed(() => ({ ...stateOf(form), ...shipping.state, ...billing.state })),
    /** Null until the draft can be priced. */
    terms: computed(() => (termErrors().length === 0 ? terms.value : null)),
    content: computed(() => ({
      ...terms.value,
      billingAddress: hasBilling.value ? toInput(billing.result()) : null,
      email: form.email.trim(),
      language: form.language || null,
    })),
    rules: () => [
      ...textsOf(/\S@\S/.test(form.email) ? [] : [{ name: 'email', problem: 'email' }]),
      ...termErrors(),
      ...(hasBilling.value ? billing.faults() : []),
    ],
  })
}

export type DraftFormState = ReturnType<typeof useDraftForm>
