import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import { notePrinted } from './printedAddresses'
import { useShipments } from './useShipments'

const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
const refusal = { code: 'ORDER_NOT_SHIPPABLE', field: null, message: 'only a confirmed order can be shipped' }

const shown = (id: string) => ({ id, number: `number of ${id}`, addressStamp: 'A' })

/** A shop that ships every order but `cancelled`. */
function shipping() {
  const sent: { orderId: string; tracking: object | null; expectedAddressStamp: string }[] = []
  const { used } = onTestPage(
    useShipments,
    ({ variables }) => {
      const orders: typeof sent = variables.input.orders
      sent.push(...orders)
      const results = orders.map(({ orderId }) => ({ orderId, userErrors: orderId === 'cancelled' ? [refusal] : [] }))
      return { shipOrders: { results, userErrors: [] } }
    },
    [i18n],
  )
  return { ...used, sent }
}

it('reports a rejected order and ships the others', async () => {
  const { run, results } = shipping()
  await run(['first', 'cancelled'].map(shown))
  expect(results.value).toEqual([
    { id: 'first', number: 'number of first', reason: null },
    { id: 'cancelled', number: 'number of cancelled', reason: refusal.message },
  ])
})

it('only orders with a tracking number get the carrier', async () => {
  const { run, sent } = shipping()
  await run(['tracked', 'blank', 'untouched'].map(shown), 'DHL ', { tracked: ' 0034', blank: ' ' })
  expect(sent.map(({ tracking }) => tracking)).toEqual([{ carrier: 'DHL', number: '0034' }, null, null])
})

it('sends the address fingerprint of the printed slip, even if the address was corrected since', async () => {
  const { run, sent } = shipping()
  notePrinted({ id: 'printed', addressStamp: 'OLD' })
  await run(['printed', 'not printed'].map(shown))
  notePrinted(shown('printed'))
  await run([shown('printed')])
  expect(sent.map(({ expectedAddressStamp }) => expectedAddressStamp)).toEqual(['OLD', 'A', 'A'])
})
