import { expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import type { RouteRecordRaw } from 'vue-router'
import { consoleRoutes } from '../routes'
import { pathOf, TOPICS } from './topics'

const pages = consoleRoutes.flatMap(({ children }) => children ?? [])
const routes = pages.map((page) => ({ ...page, path: `/console/${page.path}`, component: { render: () => null } }) as RouteRecordRaw)

async function open(url: string) {
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push(url)
  expect(router.currentRoute.value.name).toBeDefined()
  return router.currentRoute.value.fullPath
}

it.each([
  ['settings', 'settings'],
  ['settings#general', 'settings/general'],
  ['settings#seller', 'settings/general#seller'],
  ['settings#home', 'settings/general#home'],
  ['settings#business', 'settings/checkout#business'],
  ['settings#legal', 'settings/returns#legal'],
  ['settings#reminders', 'settings/email#reminders'],
  ['settings#notifications', 'settings/email#notifications'],
  ...['languages', 'payments', 'invoices', 'returns', 'reviews', 'filters', 'tracking', 'password'].flatMap((topic) => [
    [`settings#${topic}`, `settings/${topic}`],
    [`settings/${topic}`, `settings/${topic}`],
  ]),
  ['settings/reminders', 'settings/email#reminders'],
  ['settings/notifications', 'settings/email#notifications'],
  ['settings/seller', 'settings/general#seller'],
  ['settings/invoices#business', 'settings/checkout#business'],
  ['settings/invoices#seller', 'settings/general#seller'],
  ['settings/unknown', 'settings'],
  ['connections', 'settings?q=connections'],
  ['taxes?tab=report&from=2026-01-01&to=2026-01-31', 'tax-report?from=2026-01-01&to=2026-01-31'],
  ['system', 'messages/status'],
  ...['settings/emails', 'taxes?country=DE', 'destinations', 'fields', 'staff', 'api-keys', 'webhooks', 'apps', 'setup', 'move', 'messages', 'security'].map((url) => [url, url]),
])('the earlier URL /console/%s opens /console/%s', async (earlier, now) => {
  expect(await open(`/console/${earlier}`)).toBe(`/console/${now}`)
})

it.each(TOPICS.map(pathOf))('the topic at %s has a page', async (path) => {
  expect(await open(path)).toBe(path)
})
