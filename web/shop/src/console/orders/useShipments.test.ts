import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import { notePrinted } from './printedAddresses'
import { useShipments } from './useShipments'

const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
const refusal = { code: 'ORDER_NOT_SHIPPABLE', field: null, message: 'only a confirmed order can be shipped' }

const shown = (id: string) => ({ id, number: `number of ${id}`, addressStamp: 'A' })

/** A shop that ships every order but `cancelled`, and calls `after` each time. */
function shipping(after: () => void = () => undefined) {
  const asked: string[] = []
  const stamps: string[] = []
  const { used, page } = onTestPage(
    useShipments,
    ({ variables }) => {
      asked.push(variables.input.id)
      stamps.push(variables.input.expectedAddressStamp)
      after()
      return { shipOrder: { order: null, userErrors: variables.input.id === 'cancelled' ? [refusal] : [] } }
    },
    [i18n],
  )
  return { ...used, asked, stamps, page }
}

it('an order that is refused is named, and the others are shipped', async () => {
  const { run, asked, state, done, failures } = shipping()
  await run(['first', 'cancelled', 'last'].map(shown))
  expect(asked).toEqual(['first', 'cancelled', 'last'])
  expect([state.value, done.value]).toEqual(['done', 3])
  expect(failures.value).toEqual([{ id: 'cancelled', number: 'number of cancelled', reason: refusal.message }])
})

it('a parcel goes where its slip says, which may have been printed before the address was corrected', async () => {
  const { run, stamps } = shipping()
  notePrinted({ id: 'printed', addressStamp: 'OLD' })
  await run(['printed', 'not printed'].map(shown))
  notePrinted(shown('printed'))
  await run([shown('printed')])
  expect(stamps).toEqual(['OLD', 'A', 'A'])
})

it('who stops, or leaves the page, keeps the rest', async () => {
  const stopped = shipping(() => {
    stopped.stop()
  })
  await stopped.run(['first', 'last'].map(shown))
  expect([stopped.asked, stopped.state.value, stopped.done.value]).toEqual([['first'], 'done', 1])

  const left = shipping()
  const running = left.run(['first', 'last'].map(shown))
  left.page.unmount()
  await running
  expect(left.asked).toEqual(['first'])
})
