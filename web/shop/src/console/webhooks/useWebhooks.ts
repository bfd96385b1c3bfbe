import { computed } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { DeliveriesQuery, DeliveryQuery, EventTypesQuery, WebhookQuery, WebhooksQuery } from './documents'
import type { Delivery } from './webhooks'

const EVERY_MS = 5_000
/** The log is where a merchant waits for a delivery's result. */
const LOG_EVERY_MS = 2_000

export const useWebhooks = () => useList(usePolledQuery({ query: WebhooksQuery }, EVERY_MS), (data) => data.webhooks)

/** `webhook` is undefined while it loads, and null if there is none. */
export function useWebhook(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data, error, isCurrent, refresh } = usePolledQuery({ query: WebhookQuery, variables, requestPolicy: 'network-only' }, EVERY_MS)
  return { webhook: computed(() => (isCurrent.value ? data.value?.webhook : undefined)), error, refresh }
}

export function useEventTypes() {
  const { data, ...query } = useFreshQuery({ query: EventTypesQuery, requestPolicy: 'cache-first' })
  return { ...query, eventTypes: computed(() => data.value?.webhookEventTypes ?? []) }
}

/** Keeps a delivery up to date, starting from its known state. */
export function useDelivery(known: () => Delivery) {
  const variables = computed(() => ({ id: known().id }))
  const { data, isCurrent } = usePolledQuery({ query: DeliveryQuery, variables, requestPolicy: 'network-only' }, LOG_EVERY_MS)
  return computed(() => (isCurrent.value ? data.value?.webhookDelivery : null) ?? known())
}

export function useDeliveries(variables: () => VariablesOf<typeof DeliveriesQuery>) {
  return useList(usePolledQuery({ query: DeliveriesQuery, variables }, LOG_EVERY_MS), (data) => data.webhookDeliveries)
}
