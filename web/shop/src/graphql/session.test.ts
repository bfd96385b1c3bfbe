import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createSession } from './session'
import { grant } from './testSession'

const MINUTE_MS = 60_000

describe('a session', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it('is restored by the cookie', async () => {
    const session = createSession(() => Promise.resolve(grant('anna', 60)))
    await session.restored
    expect(session.user.value?.username).toBe('anna')
    expect(session.isStale()).toBe(false)
  })

  it('is anonymous without a cookie or a connection', async () => {
    for (const refresh of [() => Promise.resolve(null), () => Promise.reject(new Error('offline'))]) {
      const session = createSession(refresh)
      await session.restored
      expect(session.user.value).toBeNull()
      expect(session.token()).toBeNull()
    }
  })

  it('shares one request among concurrent refreshes', async () => {
    const refresh = vi.fn(() => Promise.resolve(grant('anna', 60)))
    const session = createSession(refresh)
    await Promise.all([session.restored, session.refresh(), session.refresh()])
    expect(refresh).toHaveBeenCalledTimes(1)
  })

  it('refreshes before the token expires', async () => {
    const refresh = vi.fn(() => Promise.resolve(grant('anna', 60)))
    const session = createSession(refresh)
    await session.restored
    await vi.advanceTimersByTimeAsync(59 * MINUTE_MS + 1_000)
    expect(refresh).toHaveBeenCalledTimes(2)
    expect(session.isStale()).toBe(false)
  })

  it('survives a connection failure during a refresh', async () => {
    const refresh = vi.fn(() => Promise.resolve(grant('anna', 60)))
    const session = createSession(refresh)
    await session.restored
    refresh.mockRejectedValueOnce(new Error('offline'))
    await vi.advanceTimersByTimeAsync(59 * MINUTE_MS + 1_000)
    expect(session.user.value?.username).toBe('anna')
    await vi.advanceTimersByTimeAsync(10_000)
    expect(refresh).toHaveBeenCalledTimes(3)
    expect(session.isStale()).toBe(false)
  })

  it('is restored later when there is no connection at first', async () => {
    const refresh = vi.fn(() => Promise.resolve(grant('anna', 60)))
    refresh.mockRejectedValueOnce(new Error('offline'))
    const session = createSession(refresh)
    await session.restored
    expect(session.user.value).toBeNull()
    await vi.advanceTimersByTimeAsync(10_000)
    expect(session.user.value?.username).toBe('anna')
  })

  it('keeps a login that completes during a refresh', async () => {
    const session = createSession(() => Promise.resolve(null))
    session.adopt(grant('anna', 60))
    await session.restored
    expect(session.user.value?.username).toBe('anna')
  })

  it('ends on logout, and stops refreshing', async () => {
    const refresh = vi.fn(() => Promise.resolve(grant('anna', 60)))
    const session = createSession(refresh)
    await session.restored
    session.adopt(null)
    await vi.advanceTimersByTimeAsync(120 * MINUTE_MS)
    expect(session.user.value).toBeNull()
    expect(refresh).toHaveBeenCalledTimes(1)
  })
})
