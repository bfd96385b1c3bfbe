import { Client, fetchExchange, getOperationName, mapExchange, ssrExchange, stringifyVariables, subscriptionExchange } from '@urql/core'
import { authExchange } from '@urql/exchange-auth'
import type { CombinedError } from '@urql/core'
import { shallowRef, watch } from 'vue'
import { ACCOUNT_HINT } from '@/firstScreen/shared'
import { keyOf, market, servedMarket } from '@/shop/market'
import { createCache } from './cache'
import { hasCode } from './errors'
import { takeFirstData } from './firstData'
import { createLive } from './live'
import type { Session } from './session'
import { isShopping, shopperHeaders } from './shopperHeaders'
import { newTrace } from './trace'

/**
 * The GraphQL client. It is replaced, with an empty cache, whenever the account or its permissions change, so that one
 * account's data never shows to the next. A visitor who becomes a guest keeps it, or ordering would reload the checkout.
 * It is also replaced when the market changes or the console opens or closes, because the cache holds one price per product.
 */
export function createGraphql(session: Session) {
  const live = createLive(session)
  const client = shallowRef(newClient())

  function newClient() {
    // The page's first data is anonymous, so it lacks drafts and a customer group's prices.
    const fitsFirstData = session.user.value?.isGuest !== false && keyOf(market.value) === servedMarket
    return new Client({
      url: '/graphql',
      preferGetMethod: false,
      fetchOptions: { headers: { ...ACCOUNT_HINT, ...shopperHeaders.value } },
      exchanges: [
        createCache(),
        ...(fitsFirstData ? firstData() : []),
        authentication(session),
        fetchExchange,
        subscriptionExchange({ forwardSubscription: live.forward }),
      ],
    })
  }

  watch(
    session.user,
    (now, before) => {
      if (now?.id === before?.id && String(now?.permissions) === String(before?.permissions)) return
      live.reset()
      if (before || !now?.isGuest) client.value = newClient()
    },
    { flush: 'sync' },
  )

  watch([isShopping, () => JSON.stringify(shopperHeaders.value)], () => (client.value = newClient()), { flush: 'sync' })

  return { client, live }
}

/** Resolves a query at once if its result came with the page. */
function firstData() {
  const known = ssrExchange({ isClient: true })
  const lookUp = mapExchange({
    onOperation({ key, query, variables }) {
      const data = takeFirstData(getOperationName(query), (sent) => stringifyVariables(sent) === stringifyVariables(variables ?? {}))
      if (data) known.restoreData({ [key]: { data: JSON.stringify(data) } })
    },
  })
  return [lookUp, known]
}

/** Adds the token and a trace id. Refreshes the token before it expires and when it is rejected. */
function authentication(session: Session) {
  return authExchange((utils) =>
    Promise.resolve({
      addAuthToOperation: (operation) => {
        const token = session.token()
        const login: Record<string, string> = token ? { Authorization: `Bearer ${token}` } : {}
        return utils.appendHeaders(operation, { ...login, traceparent: newTrace() })
      },
      willAuthError: () => session.isStale(),
      didAuthError: (error: CombinedError) => session.token() !== null && hasCode(error, 'UNAUTHENTICATED'),
      // Without a connection the operation fails next, and its caller reports that.
      refreshAuth: () => session.refresh().catch(() => undefined),
    }),
  )
}
