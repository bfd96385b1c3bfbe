import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import { EU_VAT_RATES } from '../destinations/vatRates'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { SetVatSchemeMutation, VatSchemeQuery } from './documents'

/** The VAT rates that consumers in other EU states pay: the seller's, or those of their own country. */
export type VatScheme = 'home' | 'destination'

const EVERY_MS = 30_000

/** The shop's VAT scheme, and the mutation that changes it. */
export function useVatScheme() {
  const { data, refresh } = usePolledQuery({ query: VatSchemeQuery, variables: {} }, EVERY_MS)
  const action = useAction(SetVatSchemeMutation)
  const current = computed<VatScheme>(() => (data.value?.shop.homeVat ? 'home' : 'destination'))
  const country = computed(() => data.value?.shop.seller.countryCode ?? '')

  async function save(scheme: VatScheme) {
    if (scheme === current.value) return true
    if (!(await action.run({ homeVat: scheme === 'home' }))) return false
    await refresh()
    return true
  }

  return {
    current,
    country,
    isInUnion: computed(() => current.value === 'home' || country.value in EU_VAT_RATES || country.value === 'MC'),
    action,
    save,
    sameNetPrices: computed(() => data.value?.shop.sameNetPrices ?? false),
    refresh,
  }
}
