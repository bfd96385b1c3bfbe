import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createLive } from './live'
import type { Live } from './live'
import type { Session } from './session'

/** A socket whose gateway acknowledges the connection and sends nothing else. */
class GreetingSocket {
  static readonly CONNECTING = 0
  static readonly OPEN = 1
  static readonly CLOSING = 2
  static readonly CLOSED = 3
  readyState = GreetingSocket.OPEN
  onopen?: () => void
  onmessage?: (message: { data: string }) => void
  onclose?: (event: { code: number }) => void

  constructor() {
    setTimeout(() => this.onopen?.())
  }

  send(text: string) {
    if (JSON.parse(text).type === 'connection_init') this.onmessage?.({ data: '{"type":"connection_ack"}' })
  }

  close(code: number) {
    this.readyState = GreetingSocket.CLOSED
    this.onclose?.({ code })
  }
}

beforeEach(() => void vi.stubGlobal('WebSocket', GreetingSocket))
afterEach(() => vi.unstubAllGlobals())

/** The subscription client is loaded first, which can be slow on a busy machine. */
const WAIT = { timeout: 60_000 }
vi.setConfig({ testTimeout: 2 * WAIT.timeout })

const session = { isStale: () => false, token: () => null } as Session
const sink = { next: () => {}, error: () => {}, complete: () => {} }
const subscribe = (live: Live) => live.forward({ query: 'subscription { x }' } as never, {} as never).subscribe(sink)

it('reports a lost connection as soon as the browser is offline, and reconnects', async () => {
  const live = createLive(session)
  const { unsubscribe } = subscribe(live)
  await vi.waitFor(() => expect(live.state.value).toBe('connected'), WAIT)

  dispatchEvent(new Event('offline'))
  expect(live.state.value).toBe('lost')
  await vi.waitFor(() => expect(live.state.value).toBe('connected'), WAIT)
  unsubscribe()
})

it('reports a lost connection while its code cannot be loaded, and connects once online', async () => {
  let isOnline = false
  const load = () => (isOnline ? import('graphql-ws') : Promise.reject(new TypeError('there is no network')))
  const live = createLive(session, load)
  const { unsubscribe } = subscribe(live)
  await vi.waitFor(() => expect(live.state.value).toBe('lost'), WAIT)

  isOnline = true
  dispatchEvent(new Event('online'))
  await vi.waitFor(() => expect(live.state.value).toBe('connected'), WAIT)
  unsubscribe()
})

it('refreshes the token when the gateway closes the socket because of it', async () => {
  class RefusingSocket extends GreetingSocket {
    override send(text: string) {
      if (text.includes('Bearer revoked')) this.close(4403)
      else super.send(text)
    }
  }
  vi.stubGlobal('WebSocket', RefusingSocket)
  let token = 'revoked'
  const refresh = () => Promise.resolve(void (token = 'new'))
  const live = createLive({ ...session, token: () => token, refresh })
  const { unsubscribe } = subscribe(live)
  await vi.waitFor(() => expect(live.state.value).toBe('connected'), WAIT)
  expect(token).toBe('new')
  unsubscribe()
})
