import { flushPromises } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import { onTestPage } from '@/graphql/onTestPage'
import { useRefundPreview } from './useRefundPreview'

/** A dialog that refunds `quantity` units, in front of a gateway that responds when the test says so. */
function previewing() {
  const quantity = ref(1)
  const respond: Record<number, (payload: object) => void> = {}
  const { used } = onTestPage(
    () => useRefundPreview(() => (quantity.value ? { orderId: 'order', items: [{ itemId: 'tea', quantity: quantity.value }] } : null)),
    ({ variables }) =>
      new Promise((resolve) => {
        respond[variables.input.items[0].quantity] = (refundPreview) => resolve({ refundPreview })
      }),
  )
  async function respondTo(asked: number, payload: object) {
    await vi.waitFor(() => expect(respond[asked]).toBeDefined())
    respond[asked]?.(payload)
    await flushPromises()
  }
  return { ...used, quantity, respondTo }
}

const costing = (amount: string) => ({ preview: { amount: { amount } }, userErrors: [] })

it('never shows the amount of an earlier selection', async () => {
  const { preview, quantity, respondTo, loading } = previewing()
  quantity.value = 2
  await respondTo(2, costing('8.00'))
  await respondTo(1, costing('4.00'))
  await vi.waitFor(() => expect(preview.value?.amount.amount).toBe('8.00'))

  quantity.value = 3
  await nextTick()
  expect([preview.value, loading.value]).toEqual([null, true])
  quantity.value = 0
  await nextTick()
  expect([preview.value, loading.value]).toEqual([null, false])
})

it('shows why a selection cannot be refunded', async () => {
  const { preview, errors, respondTo } = previewing()
  const refusal = { code: 'REFUND_EXCEEDS_CAPTURED', field: null, message: 'too much' }
  await respondTo(1, { preview: null, userErrors: [refusal] })
  await vi.waitFor(() => expect(errors.value).toEqual([refusal]))
  expect(preview.value).toBeNull()
})
