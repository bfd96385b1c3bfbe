import { inject, onScopeDispose } from 'vue'
import { sessionKey } from '@/graphql/session'

const ATTEMPTS = 4
const RETRY_MS = 2000

/** Sends the requests of an upload, and retries them while the page is open. */
export function useChunks() {
  const session = inject(sessionKey)
  let isLeft = false
  onScopeDispose(() => (isLeft = true))

  /** Sends a PUT, or a GET without a body. Returns null if no attempt got a final response. */
  async function request(path: string, body?: Blob): Promise<Response | null> {
    for (let attempt = 1; attempt <= ATTEMPTS && !isLeft; attempt++) {
      const headers = { Authorization: `Bearer ${session?.token()}`, 'Content-Type': 'application/octet-stream' }
      const response = await fetch(path, { method: body ? 'PUT' : 'GET', headers, body }).catch(() => null)
      // The session renews its token by itself, so a 401 may pass too.
      if (response && response.status < 500 && ![401, 429].includes(response.status)) return response
      const retryAfterMs = Number(response?.headers.get('Retry-After')) * 1000
      await new Promise((resolve) => setTimeout(resolve, retryAfterMs || RETRY_MS))
    }
    return null
  }

  return { request, isLeft: () => isLeft }
}
