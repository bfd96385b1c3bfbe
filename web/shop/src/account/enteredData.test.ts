import { beforeEach, describe, expect, it } from 'vitest'
import type { Grant } from '@/graphql/session'
import { grant, onSession } from '@/graphql/testSession'
import { forgetWithAccount } from './enteredData'

/** Loads the tab with the session that the cookie restores. */
async function loadTab(who: Grant | null) {
  const { session } = onSession(() => Promise.resolve(who))
  forgetWithAccount(session)
  await session.restored
  return session
}

const enter = () => sessionStorage.setItem('prost.checkout', 'an address')
const isKept = () => sessionStorage.getItem('prost.checkout') !== null

describe('data entered in a tab', () => {
  beforeEach(async () => {
    sessionStorage.clear()
    await loadTab(grant('ada'))
    enter()
  })

  it('survives a reload', async () => {
    await loadTab(grant('ada'))
    expect(isKept()).toBe(true)
  })

  it('is cleared on logout', async () => {
    const session = await loadTab(grant('ada'))
    session.adopt(null)
    expect(isKept()).toBe(false)
  })

  it('is cleared when the account changes, also in another tab', async () => {
    await loadTab(grant('bob'))
    expect(isKept()).toBe(false)
    enter()
    const session = await loadTab(null)
    session.adopt(grant('ada'))
    expect(isKept()).toBe(false)
  })
})
