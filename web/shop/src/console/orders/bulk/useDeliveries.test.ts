import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import { useDeliveries } from './useDeliveries'

const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
const refusal = { code: 'ORDER_NOT_DELIVERABLE', field: null, message: 'only a shipped order can be marked as delivered' }

it('names a rejected order, stops at a failed request, and resumes there with the same key', async () => {
  const sent: { id: string; idempotencyKey: string }[] = []
  const { used } = onTestPage(
    useDeliveries,
    ({ variables: { input } }) => {
      if (sent.push(input) === 3) return new ErrorResponse(null)
      return { deliverOrder: { userErrors: input.id === 'reopened' ? [refusal] : [] } }
    },
    [i18n],
  )
  const ids = ['first', 'reopened', 'third', 'last']
  await used.run(ids)
  expect(Object.fromEntries(used.results)).toMatchObject({ first: { tone: 'good' }, reopened: { tone: 'bad', text: refusal.message } })
  expect([used.results.size, used.fault.value !== undefined]).toEqual([2, true])
  await used.run(ids)
  expect([used.deliveredCount.value, sent.length, sent[3]]).toEqual([3, 5, sent[2]])
})
