/** A request for public data. */
export interface Question {
  operationName: string
  query: string
  /** Absent if the query has no variables. */
  variables?: object
}

/** A preloaded request: its response and, once that has arrived without errors, its data. */
interface Ahead {
  question: Question
  answer: Promise<Response>
  data?: object
}

/** The requests sent before the app loaded, by request body. */
const underWay = new Map<string, Ahead>()
/** One promise per request, which settles on a response or a failure. */
const settled: Promise<unknown>[] = []

/** A request's body, written as urql writes it: with sorted keys. */
export function bodyOf({ operationName, query, variables }: Question): string {
  return JSON.stringify({ operationName, query, variables }, sortedKeys)
}

function sortedKeys(_: string, value: unknown): unknown {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value)
  return isObject ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value
}

/** Sends a query that the app will need. Resolves to its data if there are no errors. */
export function askAhead(question: Question): Promise<object | undefined> {
  const body = bodyOf(question)
  const headers = { 'Content-Type': 'application/json', Accept: 'application/graphql-response+json' }
  const ahead: Ahead = { question, answer: fetch('/graphql', { method: 'POST', headers, body }) }
  underWay.set(body, ahead)
  const data = ahead.answer.then(async (response) => {
    const answer = (await response.clone().json()) as { data?: object; errors?: unknown }
    if (!answer.errors) ahead.data = answer.data
    return ahead.data
  })
  settled.push(data.catch(() => undefined))
  return data
}

/** Settles once all preloaded requests have, or after `withinMs`. */
export function answeredAhead(withinMs: number): Promise<unknown> {
  return Promise.race([Promise.all(settled), new Promise((resolve) => setTimeout(resolve, withinMs))])
}

/** Takes the responses that have arrived, each once. The others are left to `fetchOrTake`. */
export function takeAnswers(): { question: Question; data: object }[] {
  const answers: { question: Question; data: object }[] = []
  for (const [body, { question, data }] of underWay) {
    if (!data) continue
    answers.push({ question, data })
    underWay.delete(body)
  }
  return answers
}

/** Like `fetch`, but reuses a preloaded request. If that fails, the request is sent again. */
export const fetchOrTake: typeof fetch = (url, init) => {
  const body = typeof init?.body === 'string' ? init.body : ''
  const ahead = underWay.get(body)
  underWay.delete(body)
  if (!ahead) return fetch(url, init)
  return Promise.race([ahead.answer, aborted(init?.signal)]).catch(() => fetch(url, init))
}

/** Rejects when the signal aborts. The fallback `fetch` then throws the abort error. */
function aborted(signal?: AbortSignal | null): Promise<never> {
  return new Promise((_, reject) => {
    if (signal?.aborted) reject(signal.reason)
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true })
  })
}
