import { flushPromises } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { useAuditLog } from './useMessages'

const PER_PAGE = 2

/** Loads a page of an audit log with `count` entries. */
async function actsOf(count: number) {
  const { used } = onTestPage(
    () => useAuditLog(PER_PAGE),
    ({ variables: { first } }) => ({
      operatorActs: Array.from({ length: Math.min(first, count) }, (_, index) => ({ id: `${index + 1}` })),
    }),
  )
  await flushPromises()
  return { ids: used.rows.map(({ id }) => id), next: used.next }
}

it('a full last page of the audit log has no next page', async () => {
  expect(await actsOf(1)).toEqual({ ids: ['1'], next: null })
  expect(await actsOf(PER_PAGE)).toEqual({ ids: ['1', '2'], next: null })
  expect(await actsOf(PER_PAGE + 1)).toEqual({ ids: ['1', '2'], next: '2' })
})
