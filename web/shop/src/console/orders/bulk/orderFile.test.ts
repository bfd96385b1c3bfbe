import { expect, it } from 'vitest'
import { ORDER_COLUMNS, orderRows } from './orderFile'
import type { ExportedOrder } from './orderFile'

it('each item has a row, and only the first has the order’s amounts', () => {
  const amounts = (fields: string, amount: string) => Object.fromEntries(fields.split(' ').map((field) => [field, { amount }]))
  const order = {
    createdAt: '2026-11-20T23:30:00Z',
    status: 'SHIPPED',
    refunds: ['SUCCEEDED', 'FAILED', 'SUCCEEDED'].map((status) => ({ status, amount: { amount: '0.60' } })),
    fulfillmentStatus: 'FULFILLED',
    shippingAddress: { fullName: 'Anna Ohm', city: 'Bonn' },
    items: ['A', 'B'].map((sku) => ({ id: sku, sku, metadata: [], ...amounts('unitPrice discount tax total', '1.50') })),
    ...amounts('discountTotal subtotal shippingTotal taxTotal includedTax', '3.00'),
    total: { amount: '3.00', currencyCode: 'EUR' },
    current: {
      items: [{ item: { id: 'B' }, quantity: 1, total: { amount: '1.50' } }],
      ...amounts('total taxTotal includedTax paid refunded due held', '1.80'),
    },
  } as unknown as ExportedOrder
  const rows = orderRows(order, 'de-DE', 'Europe/Berlin').map((row) => Object.fromEntries(ORDER_COLUMNS.map((name, index) => [name, row[index]])))
  const both = { date: '2026-11-21 00:30:00', customer: 'Anna Ohm', billing_city: 'Bonn', item_total: '1,50' }
  expect(rows).toMatchObject([{ ...both, item_sku: 'A', total: '3,00', refunded: '1,20' }, { ...both, item_sku: 'B', total: '', refunded: '' }])
  expect(rows).toMatchObject([{ current_total: '1,80', held: '1,80', item_current_quantity: '0' }, { current_total: '', item_current_quantity: '1' }])
})
