import { useAction } from '@/graphql/useAction'
import { CreateFulfillmentMutation } from '../afterSale/documents'
import { BuyLabelsMutation } from '../labels/documents'
import { combined } from '../parts/data/progress'
import { CancelOrderMutation, DeliverOrderMutation, RetrySagaMutation, ShipOrderMutation } from './documents'
import { expectedStamp } from './printedAddresses'
import type { parseTracking } from './tracking'
import type { ConsoleOrder } from './useOrders'

export type Act = 'retry' | 'label' | 'ship' | 'deliver' | 'cancel'

/** The inputs of an order action. */
interface Details {
  reason: string
  tracking: ReturnType<typeof parseTracking>
  /** The units to ship, or null for all that are left. */
  items: { itemId: string; quantity: number }[] | null
  locationId?: string | null
  weightGrams: number | null
  serviceId?: string
  /** Whether staff have confirmed the order's flags. */
  shipAnyway: boolean
}

/** The actions on an order, and the errors of the last one. Each returns whether it succeeded. */
export function useOrderActions() {
  const actions = {
    retry: useAction(RetrySagaMutation),
    label: useAction(BuyLabelsMutation),
    ship: useAction(ShipOrderMutation),
    shipSome: useAction(CreateFulfillmentMutation),
    deliver: useAction(DeliverOrderMutation),
    cancel: useAction(CancelOrderMutation),
  }

  const acts: Record<Act, (order: ConsoleOrder, details: Details) => Promise<boolean>> = {
    retry: async ({ id }) => (await actions.retry.run({ id })) !== null,
    label: async ({ id }, { items, weightGrams, serviceId, locationId, shipAnyway }) => {
      const [result] = (await actions.label.run({ locationId, orders: [{ orderId: id, items, weightGrams, serviceId, shipAnyway }] }))?.results ?? []
      if (result) actions.label.userErrors.value = result.userErrors
      return Boolean(result?.label)
    },
    ship: async (order, { tracking, items, locationId, shipAnyway }) => {
      const parcel = { tracking, locationId, shipAnyway, expectedAddressStamp: expectedStamp(order) }
      const shipped = items ? actions.shipSome.run({ orderId: order.id, items, ...parcel }) : actions.ship.run({ id: order.id, ...parcel })
      return (await shipped) !== null
    },
    deliver: async ({ id }, { shipAnyway }) => (await actions.deliver.run({ id, shipAnyway })) !== null,
    cancel: async ({ id }, { reason }) => (await actions.cancel.run({ id, reason: reason || null })) !== null,
  }

  return { acts, ...combined(...Object.values(actions)) }
}
