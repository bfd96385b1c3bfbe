/** A request for public data. */
export interface PublicQuery {
  operationName: string
  query: string
  /** Absent if the query has no variables. */
  variables?: object
}

/** A preloaded request: its response and, once that has arrived without errors, its data. */
interface Preload {
  request: PublicQuery
  response: Promise<Response>
  data?: object
}

/** The requests sent before the app loaded, by request body. */
const underWay = new Map<string, Preload>()
/** One promise per request, which settles on a response or a failure. */
const settled: Promise<unknown>[] = []

/** A request's body, written as urql writes it: with sorted keys. */
export function bodyOf({ operationName, query, variables }: PublicQuery): string {
  return JSON.stringify({ operationName, query, variables }, sortedKeys)
}

function sortedKeys(_: string, value: unknown): unknown {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value)
  return isObject ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value
}

/** Sends a query that the app will need. Resolves to its data if there are no errors. */
export function preload(request: PublicQuery): Promise<object | undefined> {
  const body = bodyOf(request)
  const headers = { 'Content-Type': 'application/json', Accept: 'application/graphql-response+json' }
  const preloaded: Preload = { request, response: fetch('/graphql', { method: 'POST', headers, body }) }
  underWay.set(body, preloaded)
  const data = preloaded.response.then(async (response) => {
    const result = (await response.clone().json()) as { data?: object; errors?: unknown }
    if (!result.errors) preloaded.data = result.data
    return preloaded.data
  })
  settled.push(data.catch(() => undefined))
  return data
}

/** Settles once all preloaded requests have, or after `withinMs`. */
export function preloadsSettled(withinMs: number): Promise<unknown> {
  return Promise.race([Promise.all(settled), new Promise((resolve) => setTimeout(resolve, withinMs))])
}

/** Takes the responses that have arrived, each once. The others are left to `fetchOrTake`. */
export function takePreloaded(): { request: PublicQuery; data: object }[] {
  const results: { request: PublicQuery; data: object }[] = []
  for (const [body, { request, data }] of underWay) {
    if (!data) continue
    results.push({ request, data })
    underWay.delete(body)
  }
  return results
}

/** Like `fetch`, but reuses a preloaded request. If that fails, the request is sent again. */
export const fetchOrTake: typeof fetch = (url, init) => {
  const body = typeof init?.body === 'string' ? init.body : ''
  const preloaded = underWay.get(body)
  underWay.delete(body)
  if (!preloaded) return fetch(url, init)
  return Promise.race([preloaded.response, aborted(init?.signal)]).catch(() => fetch(url, init))
}

/** Rejects when the signal aborts. The fallback `fetch` then throws the abort error. */
function aborted(signal?: AbortSignal | null): Promise<never> {
  return new Promise((_, reject) => {
    if (signal?.aborted) reject(signal.reason)
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true })
  })
}
