import { StorageSerializers, useSessionStorage } from '@vueuse/core'
import type { Attempt } from '@/graphql/useAction'

const KEY = 'prost.checkout.attempt'

/** A checkout that was sent and has no response yet. It is kept in this tab, across reloads. */
export const useAttempt = () =>
  useSessionStorage<Attempt | null>(KEY, null, { serializer: StorageSerializers.object, flush: 'sync' })

/** Whether there is one. Reads the storage directly, because a logout clears it without updating refs. */
export const isOrderUnconfirmed = () => sessionStorage.getItem(KEY) !== null
