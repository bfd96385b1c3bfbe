import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { createMemoryHistory, createRouter } from 'vue-router'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { grant, onSession } from '@/graphql/testSession'
import { useDeletion } from './useDeletion'

const add = vi.hoisted(() => vi.fn())
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add }) }))

it('deletes nothing until the delays are known, and then says that the erasure waits', async () => {
  const erasureDelays = [{ orderId: 'order', orderNumber: 'P-1', reason: 'OPEN_ORDER', until: null }]
  const lookups = [new ErrorResponse(null), { me: { id: 'ada', emailVerified: true }, erasureDelays }]
  const deletions: unknown[] = []
  function respond({ operationName, variables }: MockRequest) {
    if (operationName === 'ErasureDelays') return lookups.shift()
    if (operationName === 'ResetOffer') return { passwordResetByMail: false }
    deletions.push(variables.input)
    return { deleteAccount: { done: true, userErrors: [] } }
  }
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', name: 'home', component: { render: () => null } }] })
  const i18n = createI18n({ legacy: false, locale: 'fr', missingWarn: false, fallbackWarn: false })
  const { session, plugin } = onSession(() => Promise.resolve(grant('ada')))
  const { used } = onTestPage(useDeletion, respond, [plugin, router, i18n])

  await vi.waitFor(() => expect(used.delaysFault.value).toBeDefined())
  await used.remove('correct-horse')
  expect(deletions).toEqual([])

  used.retry()
  await vi.waitFor(() => expect(used.delays.value).toEqual(erasureDelays))
  await used.remove('correct-horse')
  expect(deletions).toMatchObject([{ password: 'correct-horse', language: 'fr' }])
  expect(session.user.value).toBeNull()
  expect(add.mock.lastCall).toMatchObject([{ description: 'account.deletion.doneLater' }])
})
