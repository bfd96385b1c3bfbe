import type { Plugin } from 'vue'
import { createSession, sessionKey } from './session'
import type { Grant, Permission, Refresh } from './session'

const MINUTE_MS = 60_000

/** For tests: a login result whose token is valid for the given minutes. */
export function grant(id: string, minutes = 60): Grant {
  const claims = { exp: Math.floor((Date.now() + minutes * MINUTE_MS) / 1000) }
  return {
    user: { id, email: `${id}@prost.example`, username: id, role: 'USER', permissions: [], isGuest: false },
    token: `head.${btoa(JSON.stringify(claims))}.signature`,
  }
}

/** For tests: a session, and the plugin that provides it to a page. */
export function onSession(refresh: Refresh) {
  const session = createSession(refresh)
  const plugin: Plugin = (app) => app.provide(sessionKey, session)
  return { session, plugin }
}

/** For tests: the session of a staff member with exactly these permissions. */
export function asStaff(...permissions: Permission[]): Plugin {
  const { user, token } = grant('staff')
  const { session, plugin } = onSession(() => new Promise(() => undefined))
  session.adopt({ user: { ...user, permissions }, token })
  return plugin
}
