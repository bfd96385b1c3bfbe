import type { CombinedError } from '@urql/core'
import { computedAsync } from '@vueuse/core'
import { computed, ref, shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import { batchesOf, READ_BATCH_SIZE } from '../orders/bulk/batches'
import { useReading } from '../parts/data/useReading'
import { useLocations } from '../stock/useLocations'
import { ParcelStockQuery } from './documents'
import { goodsOf, lackingAt, proposedOrigin, takenElsewhere } from './origins'
import type { Origin, ParcelItems } from './origins'

/**
 * The location that some orders ship from, which follows the proposal until staff choose one. The stock is read once, so
 * that a retry after a lost response is the same request.
 */
export function useOrigin(orderIds: () => readonly string[], chosen: () => ParcelItems | null | undefined) {
  const { can } = useSession()
  const read = useReading()
  const { locations, hasSeveral, options, nameOf } = useLocations()
  const loading = ref(false)
  const fault = shallowRef<CombinedError>()
  const ids = computed(() => (hasSeveral.value ? orderIds().join() : ''))

  async function readOrders() {
    const orders = []
    for (const batch of batchesOf(ids.value.split(',').filter(Boolean), READ_BATCH_SIZE)) {
      const { ordersByIds, shippingMethods } = await read(ParcelStockQuery, { ids: batch, withStock: can('CATALOGUE_READ') })
      orders.push(...ordersByIds.map(({ id: orderId, items, shippingMethod }) => ({ orderId, items, pickupId: shippingMethods.find(({ id }) => id === shippingMethod?.methodId)?.locationId })))
    }
    fault.value = undefined
    return orders
  }
  const orders = computedAsync(readOrders, [], { evaluating: loading, onError: (cause) => (fault.value = cause as CombinedError) })

  const goods = computed(() => goodsOf(orders.value.flatMap(({ items }) => items), chosen()))
  const proposal = computed(() => {
    const pickupIds = new Set(orders.value.map(({ pickupId }) => pickupId ?? null))
    // One location would override those of the pickups among the orders.
    return pickupIds.size > 1 ? '' : proposedOrigin(goods.value, locations.value, [...pickupIds][0])
  })
  const choice = ref<string>()
  const id = computed({ get: () => choice.value ?? proposal.value, set: (value) => (choice.value = value) })
  const automatic = computed(() => (id.value ? [] : orders.value.filter(({ pickupId }) => !pickupId)))
  const taken = computed(() => takenElsewhere(automatic.value.map(({ items }) => goodsOf(items, chosen())), locations.value))
  const defaultId = computed(() => locations.value[0]?.id ?? '')

  function originOf(order: (typeof orders.value)[number]): Origin {
    const locationId = id.value || order.pickupId || (can('CATALOGUE_READ') ? defaultId.value : '')
    return { locationId, stock: taken.value[automatic.value.indexOf(order)] ?? [] }
  }

  return {
    planned: computed(() => new Map(orders.value.map((order) => [order.orderId, originOf(order)]))),
    /** The units of all orders together that come from other locations than the default one. */
    elsewhere: computed(() => takenElsewhere([goodsOf(automatic.value.flatMap(({ items }) => items), chosen())], locations.value).flat()),
    /** What the default location lacks, if another is proposed. */
    avoided: computed(() => ({ name: nameOf(defaultId.value), lacking: id.value && !choice.value ? lackingAt(goods.value, defaultId.value) : [] })),
    id,
    name: computed(() => nameOf(id.value)),
    lacking: computed(() => (id.value ? lackingAt(goods.value, id.value) : [])),
    loading: computed(() => hasSeveral.value && loading.value),
    hasSeveral,
    options,
    fault,
  }
}
