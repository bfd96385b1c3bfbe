import { afterEach, expect, it, vi } from 'vitest'
import { standInForBlockedStorage } from './storage'

const stored = Object.getOwnPropertyDescriptor(window, 'localStorage') ?? {}

function block() {
  const get = () => {
    throw new DOMException('storage is blocked', 'SecurityError')
  }
  Object.defineProperty(window, 'localStorage', { configurable: true, get })
}

afterEach(() => {
  Object.defineProperty(window, 'localStorage', stored)
  vi.unstubAllGlobals()
})

it('blocked storage is replaced with in-memory storage', async () => {
  block()
  expect(() => localStorage).toThrow()
  standInForBlockedStorage()
  vi.stubGlobal('BroadcastChannel', undefined)
  const { preferredLocale } = await import('@/app/i18n/preferred')
  const { useCartId } = await import('@/cart/useCartId')
  const { tellTabs } = await import('@/account/sessionTabs')
  useCartId().value = 'guest-cart'
  tellTabs('login')
  expect([useCartId().value, preferredLocale(['en', 'de'])]).toEqual(['guest-cart', 'en'])
})
