import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { onSession } from '@/graphql/testSession'
import type { CartLine } from './useCart'
import { useCartEdits } from './useCartEdits'

const line = { id: 'line', quantity: 2 } as CartLine

it('accepts a new price in one request, which is safe to retry after a lost response', async () => {
  const asked: Record<string, unknown>[] = []
  const { plugin } = onSession(() => Promise.resolve(null))
  const { used } = onTestPage(
    useCartEdits,
    ({ variables }) => {
      asked.push(variables.input)
      if (asked.length === 1) throw new TypeError('the connection was lost')
      return { updateCartItem: { cart: null, userErrors: [] } }
    },
    [plugin],
  )
  await used.takePrice(line)
  expect(used.fault.value).toBeDefined()
  await used.takePrice(line)
  expect(asked[0]).toMatchObject({ itemId: 'line', quantity: 2, takePresentPrice: true })
  expect(asked[1]).toEqual(asked[0])

  await used.setQuantity('line', 3)
  expect(asked.slice(2)).toEqual([expect.objectContaining({ quantity: 3, takePresentPrice: false })])
})
