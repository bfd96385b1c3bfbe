import { CombinedError } from '@urql/core'
import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { pagesOf, useLongRead } from './useLongRead'

const reader = () => onTestPage(useLongRead, () => ({})).used
const twoPages = (beforeSecond?: () => unknown) =>
  pagesOf(async (after) => {
    if (after) await beforeSecond?.()
    return { edges: (after ? [3, 4] : [1, 2]).map((node) => ({ node })), pageInfo: { hasNextPage: !after, endCursor: 'next' } }
  })

it('reads all pages, up to the limit', async () => {
  expect(await reader().collect(twoPages())).toEqual([1, 2, 3, 4])
  expect(await reader().collect(twoPages(), 3)).toEqual([1, 2, 3])
})

it('returns no partial result after a cancellation or a failure', async () => {
  const { collect, cancel, fault, pending } = reader()
  const error = new CombinedError({ networkError: new Error('offline') })
  expect(await collect(twoPages(cancel))).toBeNull()
  expect(await collect(twoPages(() => Promise.reject(error)))).toBeNull()
  expect([fault.value, pending.value]).toEqual([error, false])
})
