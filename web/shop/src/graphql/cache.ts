import { cacheExchange } from '@urql/exchange-graphcache'
import type { Data, Resolver } from '@urql/exchange-graphcache'
import { EMBEDDED_TYPES } from './generated/embedded'

/** Types whose objects have one id but a different price for each address or parcel, and so must not share an entry. */
export const PRICED_PER_REQUEST = ['ShippingOption', 'LabelService']

/** Resolves an entity from the cache by id, unless the server has returned null for it. */
function byId(type: string): Resolver {
  return (_, args, cache, info) => {
    const isKnownToBeGone = cache.resolve('Query', info.fieldName, args) === null
    return isKnownToBeGone ? null : { __typename: type, id: args.id as string }
  }
}

/**
 * A normalised cache: a cart or order in a mutation or subscription result updates every page that shows it. Pages use
 * `cache-and-network` for data that others change too.
 */
export function createCache() {
  return cacheExchange({
    // Objects without an id are embedded anyway, and listed only to silence a warning.
    keys: Object.fromEntries([...PRICED_PER_REQUEST, ...(import.meta.env.DEV ? EMBEDDED_TYPES : [])].map((name) => [name, () => null])),
    resolvers: {
      Query: {
        // An entity that is cached from a list shows at once, and its own query completes it.
        product: byId('Product'),
        order: byId('Order'),
        cart: byId('Cart'),
      },
    },
    updates: {
      Mutation: {
        // A new guest has no cart: the order assigns it.
        continueAsGuest: ({ continueAsGuest }, _, cache) => {
          const { user } = continueAsGuest as { user: Data | null }
          if (!user) return
          cache.link('Query', 'me', user)
          cache.link(user, 'cart', null)
        },
        // A new order invalidates every order list.
        checkout: (_, __, cache) => cache.invalidate('Query', 'orders'),
        createProduct: (_, __, cache) => cache.invalidate('Query', 'products'),
      },
    },
  })
}
