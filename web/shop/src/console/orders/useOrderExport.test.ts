import { expect, it } from 'vitest'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { asStaff } from '@/graphql/testSession'
import { filterOf } from './orderFilter'
import { MOST_ORDERS, useOrderExport } from './useOrderExport'

const filter = filterOf({ status: 'SHIPPED', q: '', from: '2026-11-01', to: '2026-11-30' })
const PER_PAGE = 100

/** A page of orders with the fields that matter here, and the cursor of the next page. */
const page = (next: string | null) => ({
  orders: {
    edges: Array.from({ length: PER_PAGE }, () => ({ node: { id: 'an-order' } })),
    pageInfo: { hasNextPage: next !== null, endCursor: next },
  },
})

const exporting = (respond: (request: MockRequest) => unknown) => onTestPage(useOrderExport, respond, [asStaff('ORDERS_READ')]).used

it('reads all pages of the filtered list', async () => {
  const asked: unknown[] = []
  const { readOrders, count } = exporting(({ variables }) => {
    asked.push(variables)
    return page(variables.after ? null : 'second')
  })
  expect(await readOrders(filter)).toHaveLength(2 * PER_PAGE)
  expect(count.value).toBe(2 * PER_PAGE)
  expect(asked).toEqual([null, 'second'].map((after) => ({ ...filter, after, withCustomer: false })))
})

it('exports nothing if the orders exceed the limit of one file', async () => {
  let pages = 0
  const { readOrders } = exporting(() => page(`${(pages += 1)}`))
  expect(await readOrders(filter)).toBeNull()
  expect(pages).toBe(MOST_ORDERS / PER_PAGE)
})

it('fails instead of exporting orders as unpaid while payments are unavailable', async () => {
  const { readOrders } = exporting(() => new ErrorResponse(page(null)))
  await expect(readOrders(filter)).rejects.toThrow('a service is down')
})
