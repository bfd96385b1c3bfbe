import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import { noteLabelled, notePrinted } from '../printedAddresses'
import { useShipments } from './useShipments'

const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
const refusal = { code: 'ORDER_NOT_SHIPPABLE', field: null, message: 'only a confirmed order can be shipped' }

const shown = (id: string) => ({ id, tracking: null, addressStamp: 'A' })

/** A shop that ships every order but `cancelled`, and rejects its nth request. */
function shipping(rejected = 0) {
  let requests = 0
  const sent: { orderId: string; tracking: object | null; expectedAddressStamp: string }[] = []
  const { used } = onTestPage(
    useShipments,
    ({ variables }) => {
      if (++requests === rejected) return { shipOrders: { results: [], userErrors: [refusal] } }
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
  expect(Object.fromEntries(results)).toMatchObject({ first: { tone: 'good' }, cancelled: { tone: 'bad', text: refusal.message } })
})

it('stops at a failed batch, and resumes there', async () => {
  const { run, sent, shippedCount } = shipping(2)
  const orders = Array.from({ length: 120 }, (_, index) => shown(String(index)))
  await run(orders)
  expect(shippedCount.value).toBe(50)
  await run(orders)
  expect([shippedCount.value, sent.length]).toEqual([120, 120])
})

it('sends the address fingerprint of the printed slip, even if the address was corrected since', async () => {
  const { run, sent, results } = shipping()
  notePrinted({ id: 'printed', addressStamp: 'OLD' })
  await run(['printed', 'not printed'].map(shown))
  results.clear()
  notePrinted(shown('printed'))
  await run([shown('printed')])
  expect(sent.map(({ expectedAddressStamp }) => expectedAddressStamp)).toEqual(['OLD', 'A', 'A'])
})

it('a new slip does not hide an outdated label', async () => {
  const { run, sent } = shipping()
  noteLabelled({ id: 'labelled', addressStamp: 'OLD' })
  notePrinted(shown('labelled'))
  await run([shown('labelled')])
  expect(sent[0]?.expectedAddressStamp).toBe('OLD')
})
