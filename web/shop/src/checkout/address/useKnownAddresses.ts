import { useToast } from '@nuxt/ui/composables/useToast'
import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAddressBook } from '@/account/addresses/useAddressBook'
import { useSession } from '@/account/useSession'
import { isSameAddress, toForm } from './address'
import { LastAddressQuery } from '../documents'
import type { AddressFormState } from './useAddressForm'

/** The address book at checkout. A blank form starts with the default address, or else with that of the last order. */
export function useKnownAddresses(form: AddressFormState) {
  const { t } = useI18n()
  const toast = useToast()
  const { user } = useSession()
  const { addresses, isFull, saving } = useAddressBook()
  const isBlank = () => Object.entries(form.values).every(([name, text]) => name === 'countryCode' || !text)
  const mayHaveOrdered = user.value !== null && isBlank()
  const { data } = useQuery({
    query: LastAddressQuery,
    pause: computed(() => !mayHaveOrdered || addresses.value?.length !== 0),
    requestPolicy: 'network-only',
  })
  watch(
    () => addresses.value?.[0]?.address ?? data.value?.me?.orders.edges[0]?.node.shippingAddress,
    (address) => void (address && isBlank() && Object.assign(form.values, toForm(address))),
  )

  const saved = computed(() => addresses.value ?? [])
  const isNew = computed(() => !saved.value.some(({ address }) => isSameAddress(toForm(address), form.result())))

  /** The order is placed by now, so a failure is only reported. */
  async function save(address: Parameters<typeof saving.run>[0]['address']) {
    if (!(await saving.run({ address }))) toast.add({ title: t('checkout.address.notSaved'), color: 'warning' })
  }

  return { saved, canSave: computed(() => user.value?.isGuest === false && !isFull.value && isNew.value), save }
}
