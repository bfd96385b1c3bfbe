import { useQuery } from '@urql/vue'
import { computed, reactive, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useDownload } from '@/app/download'
import type { UserError } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import { useErrorText } from '@/ui/useErrorText'
import { batchesOf } from '../orders/bulk/batches'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { BuyLabelsMutation, LabelAppQuery, OrderLabelsQuery } from './documents'
import { isInProgress } from './labels'
import type { Label } from './labels'

const BATCH_SIZE = 100
const EVERY_MS = 1_000

/** The app that buys labels: null if there is none, and undefined while that is unknown. */
export function useLabelApp() {
  const { data } = useQuery({ query: LabelAppQuery, variables: {}, requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.labelApp)
}

/** The PDFs of some labels: one with the labels, and one with any customs documents. */
export function useLabelFiles(labels: () => readonly Label[]) {
  const { t } = useI18n()
  const textOf = useErrorText('console')
  const { download, pending, failure } = useDownload()
  const fileOf = (name: 'labels' | 'customs') => ({ name, ids: labels().filter((it) => name === 'labels' || it.hasCustomsDocuments).map(({ id }) => id) })
  return {
    files: computed(() => [fileOf('labels'), fileOf('customs')].filter(({ ids }) => ids.length > 0)),
    save: ({ name, ids }: ReturnType<typeof fileOf>) => download('/downloads/labels', `${name}.pdf`, undefined, { ids, customs: name === 'customs' }),
    saving: computed(() => pending.value !== null),
    failure: computed(() => failure.value && textOf({ code: failure.value.code?.toUpperCase() ?? '', field: null, message: t('consoleLabels.print.failed') })),
  }
}

/** Buys a label for each of several orders, and follows the purchases. `known` are earlier labels, by order id. */
export function useLabels(known: readonly (readonly [string, Label])[]) {
  const { run, pending, userErrors, fault } = useAction(BuyLabelsMutation)
  const labels = reactive(new Map(known))
  /** Why the shop did not start an order's purchase. */
  const refusals = reactive(new Map<string, UserError>())

  const awaited = computed(() => [...labels].flatMap(([orderId, label]) => (isInProgress(label) ? [orderId] : [])))
  const variables = computed(() => ({ ids: awaited.value.slice(0, BATCH_SIZE) }))
  const pause = computed(() => awaited.value.length === 0)
  const { data, latestError } = usePolledQuery({ query: OrderLabelsQuery, variables, pause, requestPolicy: 'network-only' }, EVERY_MS)
  watch(data, (result) => {
    for (const order of result?.ordersByIds ?? []) {
      const label = order.labels?.find(({ id }) => id === labels.get(order.id)?.id)
      if (label) labels.set(order.id, label)
    }
  })

  function forget(orderId: string) {
    labels.delete(orderId)
    refusals.delete(orderId)
  }

  /** Stops at a request that fails. */
  async function buy(orders: readonly { orderId: string; weightGrams: number | null; serviceId?: string }[], locationId?: string | null) {
    for (const batch of batchesOf(orders, BATCH_SIZE)) {
      const payload = await run({ orders: batch, locationId })
      if (!payload) return
      for (const { orderId, label, userErrors: [error] } of payload.results) {
        forget(orderId)
        if (label) labels.set(orderId, label)
        else if (error) refusals.set(orderId, error)
      }
    }
  }

  return { buy, forget, labels, refusals, awaited, pending, userErrors, fault: computed(() => fault.value ?? latestError.value) }
}
