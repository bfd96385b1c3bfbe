import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { DeliveriesQuery, DeliveryQuery, EventTypesQuery, WebhookQuery, WebhooksQuery } from './documents'
import type { Delivery } from './webhooks'

const EVERY_MS = 5_000
/** The log is where a merchant waits for a delivery's result. */
const LOG_EVERY_MS = 2_000

export function useWebhooks() {
  const { data, error, fetching, refresh } = usePolledQuery({ query: WebhooksQuery, variables: {} }, EVERY_MS)
  return { webhooks: computed(() => data.value?.webhooks ?? []), error, fetching, refresh }
}

/** `webhook` is undefined while it loads, and null if there is none. */
export function useWebhook(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data, error, isCurrent, refresh } = usePolledQuery({ query: WebhookQuery, variables, requestPolicy: 'network-only' }, EVERY_MS)
  return { webhook: computed(() => (isCurrent.value ? data.value?.webhook : undefined)), error, refresh }
}

export function useEventTypes() {
  const { data, error, executeQuery } = useQuery({ query: EventTypesQuery, variables: {} })
  return {
    eventTypes: computed(() => data.value?.webhookEventTypes ?? []),
    error,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** Keeps a delivery up to date, starting from its known state. */
export function useDelivery(known: () => Delivery) {
  const variables = computed(() => ({ id: known().id }))
  const { data, isCurrent } = usePolledQuery({ query: DeliveryQuery, variables, requestPolicy: 'network-only' }, LOG_EVERY_MS)
  return computed(() => (isCurrent.value ? data.value?.webhookDelivery : null) ?? known())
}

export function useDeliveries(variables: () => VariablesOf<typeof DeliveriesQuery>) {
  const { data, error, fetching, refresh } = usePolledQuery({ query: DeliveriesQuery, variables: computed(variables) }, LOG_EVERY_MS)
  const { nodes: deliveries, next } = usePagedList(() => data.value?.webhookDeliveries)
  return { deliveries, next, error, fetching, refresh }
}
