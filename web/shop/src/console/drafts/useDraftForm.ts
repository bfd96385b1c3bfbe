import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { emptyAddress, toForm, toInput } from '@/checkout/address/address'
import type { Address } from '@/checkout/address/address'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { fieldProblem } from '@/fields/fieldValue'
import { useShop } from '@/shop/useShop'
import type { Customer } from '../customers/useCustomers'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import { useProblemTexts } from '../parts/forms/problems'
import { formOf, problemsOf, stateOf, termsOf } from './draftForm'
import type { Draft } from './draftForm'
import { useMarketCurrencies } from './useDrafts'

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

  function chooseCustomer({ id, email, name, phone, addresses }: Customer) {
    form.email = email
    form.customerId = email ? '' : id
    knownAddresses.value = addresses
    hasBilling.value = false
    shipping.values = addresses[0] ? toForm(addresses[0]) : { ...emptyAddress(), fullName: name ?? '', phone: phone ?? '' }
  }
  if (customer) chooseCustomer(customer)
  // Each country has its own shipping methods and currencies.
  watch(() => shipping.values.countryCode, () => Object.assign(form, { shippingMethodId: '', currencyCode: '' }))

  const currencies = useMarketCurrencies(() => shipping.values.countryCode)
  /** Amounts that were entered and saved keep their currency. */
  const hadAmounts = form.lines.some(({ price }) => price) || form.shippingPrice !== '' || form.discountKind === 'amount'
  const currency = computed(() => {
    if (form.currencyCode) return form.currencyCode
    const [ofMarket] = currencies.value
    const ofProducts = form.lines.find(({ product }) => product)?.product?.price.currencyCode ?? shop.value.currency
    if (!ofMarket || ofProducts !== shop.value.currency) return ofProducts
    const kept = hadAmounts && draft?.shippingAddress.countryCode === shipping.values.countryCode ? draft.total : undefined
    return kept?.currencyCode ?? ofMarket
  })
  const billingAddress = computed(() => (hasBilling.value && billing.faults().length === 0 ? toInput(billing.result()) : null))
  const terms = computed(() => ({ ...termsOf(form, currency.value), shippingAddress: toInput(shipping.result()), billingAddress: billingAddress.value }))
  const termErrors = () => [...shipping.faults(), ...textsOf(problemsOf(form, currency.value))]

  const { definitions } = useFieldDefinitions('ORDER')
  const fields = computed(() => definitions.value.filter(({ type }) => type !== 'RICH_TEXT' && type !== 'PAGE'))
  const fieldErrors = () =>
    fields.value.flatMap((field) => {
      const message = fieldProblem({ ...field, required: false }, form.values[field.key] ?? '')
      return message ? [{ name: `fields.${field.key}`, message }] : []
    })

  return reactive({
    form,
    fields,
    shipping,
    billing,
    hasBilling,
    knownAddresses,
    currency,
    currencies,
    chooseCustomer,
    state: computed(() => ({ ...stateOf(form), ...shipping.state, ...billing.state })),
    /** Null until the draft can be priced. */
    terms: computed(() => (termErrors().length === 0 ? terms.value : null)),
    content: computed(() => ({
      ...terms.value,
      billingAddress: hasBilling.value ? toInput(billing.result()) : null,
      note: form.note.trim() || null,
      metadata: Object.entries(form.values).flatMap(([key, value]) => (value ? [{ key, value }] : [])),
      language: form.language || null,
    })),
    rules: () => [...termErrors(), ...fieldErrors(), ...(hasBilling.value ? billing.faults() : [])],
  })
}

export type DraftFormState = ReturnType<typeof useDraftForm>
