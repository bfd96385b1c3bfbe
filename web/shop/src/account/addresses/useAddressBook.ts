import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useSession } from '../useSession'
import { MyAddressesQuery, RemoveAddressMutation, SaveAddressMutation } from './documents'

export type SavedAddress = ResultOf<typeof MyAddressesQuery>['myAddresses'][number]

const MAX_ADDRESSES = 20

/** The account's addresses, the default first; undefined until they are loaded. Guests have none. */
export function useAddressBook() {
  const { user } = useSession()
  const pause = computed(() => user.value?.isGuest !== false)
  const { data, error, executeQuery } = useQuery({ query: MyAddressesQuery, pause, requestPolicy: 'network-only' })
  const addresses = computed(() => (pause.value ? [] : data.value?.myAddresses))
  return {
    addresses,
    isFull: computed(() => (addresses.value?.length ?? 0) >= MAX_ADDRESSES),
    error,
    refresh: () => executeQuery(),
    saving: useAction(SaveAddressMutation),
    removal: useAction(RemoveAddressMutation),
  }
}
