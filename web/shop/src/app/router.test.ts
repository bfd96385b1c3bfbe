import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ref } from 'vue'
import { describe, expect, it } from 'vitest'
import type { RouteLocationNormalizedLoaded } from 'vue-router'
import { consoleRoutes } from '@/console/routes'
import type { Permission, Session } from '@/graphql/session'
import { grant, onSession } from '@/graphql/testSession'
import { createShopRouter, detour } from './router'

type Texts = { [key: string]: string | Texts }

// Read raw, because the build compiles them.
const written = import.meta.glob<string>('../**/i18n/en.json', { eager: true, import: 'default', query: '?raw' })
const texts: Texts = Object.assign({}, ...Object.values(written).map((text) => JSON.parse(text)))
const textOf = (key: string) =>
  key.split('.').reduce<string | Texts | undefined>((found, part) => (found as Texts | undefined)?.[part], texts)

const anonymous = { user: ref(null), isAdmin: ref(false), restored: Promise.resolve() } as unknown as Session
const router = createShopRouter(anonymous)
router.removeRoute('console')
for (const route of consoleRoutes) router.addRoute(route)
const pages = router.getRoutes().filter(({ children, redirect }) => children.length === 0 && !redirect)

describe('the title of a page', () => {
  it.each(pages.map(({ name, meta }) => [name, meta.title]))('has a translation to show before its data loads: %s', (_, title) => {
    expect(textOf(title ?? '')).toEqual(expect.any(String))
  })
})

it('the gateway lists exactly these paths, and answers all others with 404', () => {
  const listed = readFileSync(join(import.meta.dirname, '../../../../gateway/site/src/app_paths.txt'), 'utf8')
  const routes = router.getRoutes().filter(({ name }) => name !== 'not-found')
  const paths = routes.flatMap(({ path }) => {
    // A last segment with a choice of values, such as `/:step(address|payment)`.
    const [, start, choices] = /^(.*)\/:\w+\((.*)\)$/.exec(path) ?? []
    return start && choices ? choices.split('|').map((choice) => `${start}/${choice}`) : [path]
  })
  expect(listed.trim().split('\n')).toEqual([...new Set(paths.map((path) => path.replace(/:\w+/g, '*')))].sort())
})

describe('navigation', () => {
  const at = (path: string) => router.resolve(path) as RouteLocationNormalizedLoaded

  it.each([
    ['/', '/products', true],
    ['/products', '/products?q=tea', true],
    ['/collections/coffee', '/collections/tea', true],
    ['/products?q=tea', '/products?q=tea&after=24', true],
    ['/products?q=tea', '/products?q=tea&sort=name', false],
    ['/console/orders?after=25', '/console/orders', true],
    ['/console/orders', '/console/orders?q=a', false],
  ])('from %s to %s scrolls to the top: %s', (from, to, isAtTop) => {
    const position = router.options.scrollBehavior?.(at(to), at(from), null)
    expect(position).toEqual(isAtTop ? { top: 0 } : false)
  })
})

describe('the console', () => {
  function landing(path: string, ...permissions: Permission[]) {
    const { session } = onSession(() => new Promise(() => undefined))
    const { user, token } = grant('ada')
    session.adopt({ user: { ...user, permissions }, token })
    const page = router.resolve(path) as RouteLocationNormalizedLoaded
    return (detour(page, session) ?? page).name
  }

  it.each([
    ['ORDERS_READ', 'console'],
    ['REPORTS_READ', 'console-reports'],
    ['CATALOGUE_READ', 'console-products'],
    ['CUSTOMERS_READ', 'console-customers'],
    ['DISCOUNTS_READ', 'console-discounts'],
    ['SETTINGS_READ', 'console-storefront'],
    ['SYSTEM_READ', 'console-staff'],
  ] as const)('starts for %s at %s', (permission, name) => {
    expect(landing('/console', permission)).toBe(name)
  })

  it('denies a page outside the role, and every page to a shopper', () => {
    expect(landing('/console/products/new', 'CATALOGUE_READ')).toBe('console-denied')
    expect(landing('/console')).toBe('console-denied')
    expect(landing('/console/security')).toBe('console-denied')
  })

  it('names a permission for every page that is not for all staff', () => {
    const open = pages.filter(({ path, meta }) => path.startsWith('/console/') && !meta.permission)
    expect(open.map(({ name }) => name).sort()).toEqual(['console-denied', 'console-find', 'console-security', 'console-settings'])
  })
})
