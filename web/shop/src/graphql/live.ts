import type { Client, createClient as CreateClient } from 'graphql-ws'
import { readonly, ref } from 'vue'
import type { InjectionKey } from 'vue'
import type { SubscriptionForwarder } from '@urql/core'
import type { Session } from './session'

/** The state of the subscription socket. `lost` means that the page may be missing updates. */
export type LiveState = 'idle' | 'connected' | 'lost'

/** The first reconnect delay, which doubles up to the maximum. */
const FIRST_WAIT_MS = 250
const LONGEST_WAIT_MS = 8_000

/** The close code for a token that is expired or revoked. */
const FORBIDDEN = 4403

/**
 * One WebSocket for all subscriptions, opened for the first and closed after the last. It reconnects while there are
 * subscribers, and each subscription then restarts with the current state.
 */
export function createLive(session: Session, load = () => import('graphql-ws')) {
  const state = ref<LiveState>('idle')
  let client: Client | undefined

  /** Loaded on demand, because few pages subscribe. A failed load is retried. */
  async function connect(isWanted: () => boolean): Promise<Client | undefined> {
    while (isWanted()) {
      try {
        const { createClient } = await load()
        return (client ??= newClient(createClient))
      } catch {
        state.value = 'lost'
        await onlineOrLater()
      }
    }
  }

  function newClient(createClient: typeof CreateClient): Client {
    const url = new URL('/graphql', location.href)
    url.protocol = url.protocol.replace('http', 'ws')
    let token: string | null = null
    let isRefused = false
    return createClient({
      url: url.href,
      lazyCloseTimeout: 3_000,
      keepAlive: 15_000,
      retryAttempts: Infinity,
      shouldRetry: () => true,
      retryWait: (retries) =>
        new Promise((resolve) => setTimeout(resolve, Math.min(FIRST_WAIT_MS * 2 ** retries, LONGEST_WAIT_MS))),
      connectionParams: async () => {
        if (session.isStale() || (isRefused && token === session.token())) await session.refresh()
        token = session.token()
        return token ? { Authorization: `Bearer ${token}` } : {}
      },
      on: {
        connected: () => (state.value = 'connected'),
        closed: (event) => {
          const { code } = event as CloseEvent
          isRefused = code === FORBIDDEN
          state.value = code === 1000 ? 'idle' : 'lost'
        },
      },
    })
  }

  // A socket can look open for minutes after the network is gone. The browser's offline event comes sooner.
  addEventListener('offline', () => client?.terminate())

  const forward: SubscriptionForwarder = (request) => ({
    subscribe: (sink) => {
      let isWanted = true
      let unsubscribe = () => {
        isWanted = false
      }
      void connect(() => isWanted).then((connected) => {
        if (!isWanted || !connected) return
        unsubscribe = connected.subscribe({ query: request.query ?? '', variables: request.variables }, sink)
      })
      return { unsubscribe: () => unsubscribe() }
    },
  })

  /** Called after a login or logout, so that the next subscription connects as the new user. */
  function reset() {
    if (client) void client.dispose()
    client = undefined
    state.value = 'idle'
  }

  return { state: readonly(state), forward, reset }
}

/** Resolves when the browser is online again, or after the maximum delay. */
function onlineOrLater(): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, LONGEST_WAIT_MS)
    addEventListener('online', () => resolve(), { once: true })
  })
}

export type Live = ReturnType<typeof createLive>

export const liveKey: InjectionKey<Live> = Symbol('live')
