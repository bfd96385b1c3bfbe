import { expect, it, vi } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { useRetention } from './useRetention'

async function openUpgradedShop() {
  const shop = { id: 'shop', revision: 1, retentionDays: 1095 }
  const retention = { isConfirmed: false, guestDays: null, addressDays: null }
  function respond({ operationName, variables }: MockRequest) {
    if (operationName === 'Retention') return { shop, retention }
    const { expectedRevision, retentionDays } = variables.input
    if (expectedRevision !== shop.revision) return { updateShop: { shop: null, userErrors: [{ code: 'SETTINGS_CHANGED', field: null, message: '' }] } }
    Object.assign(shop, { retentionDays, revision: shop.revision + 1 })
    retention.isConfirmed = true
    return { updateShop: { shop, userErrors: [] } }
  }
  const { used } = onTestPage(useRetention, respond)
  await vi.waitFor(() => expect(used.retention.value).toBeDefined())
  return { ...used, shop }
}

it('confirms the unchanged period', async () => {
  const { save, retention, shop } = await openUpgradedShop()
  expect(await save()).toBe(true)
  expect([retention.value?.isConfirmed, shop.retentionDays]).toEqual([true, 1095])
})

it('counts as shorter once somebody else has raised the period further', async () => {
  const { typed, isShorter, save, shop } = await openUpgradedShop()
  typed.value = '2000'
  expect(isShorter.value).toBe(false)
  Object.assign(shop, { revision: 2, retentionDays: 3000 })
  expect(await save()).toBe(false)
  expect([typed.value, isShorter.value]).toEqual(['2000', true])
})
