import { expect, it, vi } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { asStaff } from '@/graphql/testSession'
import { useOrigin } from './useOrigin'

const locations = ['main', 'shop'].map((id) => ({ id, name: id, sellsOnline: true }))
const product = { id: 'tea', name: 'Tea', stockPolicy: 'TRACKED', stock: { levels: [{ locationId: 'main', onHand: 1 }, { locationId: 'shop', onHand: 9 }] } }

/** Each order has one unit, and the shipping method of its id. */
async function originOf(...ids: string[]) {
  const ordersByIds = ids.map((methodId) => ({ shippingMethod: { methodId }, items: [{ id: 'line', unshippedQuantity: 1, product, components: [] }] }))
  const { used } = onTestPage(
    () => useOrigin(() => ids, () => null),
    ({ operationName }) => (operationName === 'Locations' ? { locations } : { ordersByIds, shippingMethods: [{ id: 'post', locationId: null }, { id: 'pickup', locationId: 'shop' }] }),
    [asStaff('ORDERS_READ', 'CATALOGUE_READ')],
  )
  await vi.waitUntil(() => used.hasSeveral.value)
  await vi.waitUntil(() => !used.loading.value)
  return used
}

it('proposes a location for all the orders, and shows what another lacks', async () => {
  const { id, lacking } = await originOf('post', 'app')
  expect([id.value, lacking.value]).toEqual(['shop', []])
  id.value = 'main'
  expect(lacking.value).toEqual([{ name: 'Tea', quantity: 1 }])
})

it('proposes a pickup’s location, and none for pickups mixed with parcels', async () => {
  expect([(await originOf('pickup')).id.value, (await originOf('pickup', 'post')).id.value]).toEqual(['shop', ''])
})
