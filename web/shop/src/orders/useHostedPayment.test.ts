import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { intendToPay } from '@/checkout/payment/paymentIntent'
import { onTestPage } from '@/graphql/onTestPage'
import { useHostedPayment } from './useHostedPayment'

const assign = vi.fn()
beforeEach(() => {
  vi.useFakeTimers()
  assign.mockReset()
  vi.stubGlobal('location', { assign })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function openOrder(shop: { paymentUrl: string | null }) {
  const { used, page } = onTestPage(
    () => useHostedPayment('an-order', ref(true)),
    () => ({ order: { id: 'an-order', ...shop } }),
  )
  return { ...used, page }
}

it('goes to the payment page once it exists, and not again after Back', async () => {
  const shop = { paymentUrl: null as string | null }
  intendToPay('an-order')
  const first = openOrder(shop)
  await vi.advanceTimersByTimeAsync(1_200)
  expect([first.isRedirecting.value, assign.mock.calls]).toEqual([true, []])
  shop.paymentUrl = '/pay'
  await vi.advanceTimersByTimeAsync(1_200)
  first.page.unmount()

  const back = openOrder(shop)
  await vi.advanceTimersByTimeAsync(1_200)
  expect([back.isRedirecting.value, back.url.value, assign.mock.calls]).toEqual([false, '/pay', [['/pay']]])
  back.page.unmount()
})
