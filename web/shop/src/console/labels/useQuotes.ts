import type { CombinedError } from '@urql/core'
import { watchDebounced } from '@vueuse/core'
import { computed, onScopeDispose, reactive, shallowRef } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import type { ParcelItems } from '../afterSale/origins'
import { useReading } from '../parts/data/useReading'
import { LabelQuotesQuery } from './documents'

export type Quote = NonNullable<ResultOf<typeof LabelQuotesQuery>['labelQuotes']>[number]
export type Services = NonNullable<Quote['services']>

interface Parcel {
  orderId: string
  weightGrams: number | null
  items?: ParcelItems | null
  shipAnyway?: boolean
}

const BATCH_SIZE = 10
const TYPING_MS = 300

/** The service that a purchase uses. */
export const serviceOf = (services: Services | null | undefined, chosenId?: string) => services?.find(({ id, isDefault }) => (chosenId ? id === chosenId : isDefault))

/** Follows the prices of these parcels' labels. Nothing is asked while `locationId` is undefined. A failure only leaves labels without a price. */
export function useQuotes(parcels: () => readonly Parcel[], locationId: () => string | null | undefined) {
  const read = useReading()
  /** The last quote of each order, with the request that it belongs to. */
  const quotes = reactive(new Map<string, { request: string; quote?: Quote }>())
  const requestOf = (parcel: Parcel) => JSON.stringify([parcel, locationId()])
  const outdated = computed(() => parcels().filter((parcel) => quotes.get(parcel.orderId)?.request !== requestOf(parcel)))
  const fault = shallowRef<CombinedError>()
  let [isAsking, isClosed] = [false, false]
  onScopeDispose(() => (isClosed = true))

  async function ask() {
    if (isAsking) return
    isAsking = true
    while (outdated.value.length > 0 && locationId() !== undefined && !isClosed) {
      const requests = outdated.value.map((parcel) => [parcel.orderId, requestOf(parcel)] as const)
      const orders = outdated.value.slice(0, BATCH_SIZE).map((parcel) => ({ ...parcel, items: parcel.items && [...parcel.items] }))
      fault.value = undefined
      const found = (await read(LabelQuotesQuery, { orders, locationId: locationId() }).catch((error) => void (fault.value = error)))?.labelQuotes ?? []
      // An app without prices, or one that is down, is not asked about the other orders.
      const isSilent = found.every(({ services, userErrors }) => !services && userErrors.length === 0)
      for (const [id, request] of isSilent ? requests : requests.slice(0, BATCH_SIZE)) quotes.set(id, { request, quote: found.find(({ orderId }) => orderId === id) })
    }
    isAsking = false
  }
  watchDebounced(() => outdated.value.map(requestOf).join(), ask, { debounce: TYPING_MS, immediate: true })

  const outdatedIds = computed(() => new Set(outdated.value.map(({ orderId }) => orderId)))
  return {
    /** It stays while a newer one loads, so that no row jumps. */
    quoteOf: (orderId: string) => quotes.get(orderId)?.quote,
    isLoading: (orderId: string) => outdatedIds.value.has(orderId),
    fault,
    retry: () => quotes.clear(),
    forget: (orderId: string) => quotes.delete(orderId),
  }
}
