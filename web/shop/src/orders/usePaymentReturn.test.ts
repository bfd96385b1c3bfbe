import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { onTestPage } from '@/graphql/onTestPage'
import type { OrderStatus } from './progress'
import { usePaymentReturn } from './usePaymentReturn'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

async function returnTo(status: OrderStatus, approveAgain = false) {
  const order = ref({ id: 'an-order', status, paymentProcessing: false, balanceDue: { amount: '5.00', currencyCode: 'EUR' } })
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: { render: () => null } }] })
  await router.push('/?payment=returned&token=paypals#token=secret')
  const checks: string[] = []
  const { used } = onTestPage(
    () => usePaymentReturn(order, ref('secret')),
    ({ variables }) => {
      checks.push(variables.input.token)
      return { checkPayment: { approveAgain, userErrors: [] } }
    },
    [router],
  )
  await vi.advanceTimersByTimeAsync(100)
  return { ...used, order, checks, router }
}

it.each<OrderStatus>(['INVENTORY_RESERVED', 'SHIPPED'])('checks the payment of a %s order for a limited time', async (status) => {
  const { isChecking, isUnconfirmed, checks } = await returnTo(status)
  expect([isChecking.value, checks]).toEqual([true, ['secret']])
  await vi.advanceTimersByTimeAsync(60_000)
  expect([isChecking.value, isUnconfirmed.value]).toEqual([false, true])
  expect(checks.length).toBeLessThan(10)
})

it.each([{ paymentProcessing: true }, { balanceDue: { amount: '0.00' } }])('forgets the return once the order has %j', async (result) => {
  const { isChecking, order, router } = await returnTo('CONFIRMED')
  Object.assign(order.value, result)
  await vi.advanceTimersByTimeAsync(100)
  expect([isChecking.value, router.currentRoute.value.fullPath]).toEqual([false, '/#token=secret'])
})

it('sends the shopper back once a second check confirms that the provider wants another approval', async () => {
  const { isChecking, returnText } = await returnTo('INVENTORY_RESERVED', true)
  expect(isChecking.value).toBe(true)
  await vi.advanceTimersByTimeAsync(3_000)
  expect([isChecking.value, returnText.value]).toEqual([false, 'orders.hosted.approveAgain'])
})
