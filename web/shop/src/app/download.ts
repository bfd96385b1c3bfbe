import { inject, ref, shallowRef } from 'vue'
import { sessionKey } from '@/graphql/session'

/** Why a download failed. `status` is null if the connection failed, also midway; `code` and `detail` are the server's. */
export interface DownloadFailure {
  status: number | null
  code?: string
  detail?: string
}

/** Makes the browser save a file. */
export function saveFile(name: string, content: Blob) {
  const url = URL.createObjectURL(content)
  Object.assign(document.createElement('a'), { href: url, download: name }).click()
  URL.revokeObjectURL(url)
}

/**
 * Downloads files from the gateway, one at a time. A plain link cannot do that, because it sends no access token.
 * Only a complete response is saved.
 */
export function useDownload() {
  const session = inject(sessionKey)
  /** The path that is being downloaded. */
  const pending = ref<string | null>(null)
  const receivedBytes = ref(0)
  const failure = shallowRef<DownloadFailure | null>(null)

  async function request(path: string, orderToken?: string, body?: object): Promise<Response> {
    if (orderToken) return fetch(path, { headers: { 'X-Order-Token': orderToken } })
    const post = body && { method: 'POST', body: JSON.stringify(body) }
    const send = () => fetch(path, { ...post, headers: { Authorization: `Bearer ${session?.token()}`, ...(body && { 'Content-Type': 'application/json' }) } })
    const response = await send()
    if (response.status !== 401) return response
    await session?.refresh()
    return send()
  }

  async function receive(response: Response): Promise<Blob> {
    const chunks: BlobPart[] = []
    const reader = response.body?.getReader()
    for (let read = await reader?.read(); read?.value; read = await reader?.read()) {
      chunks.push(read.value)
      receivedBytes.value += read.value.length
    }
    return new Blob(chunks, { type: response.headers.get('Content-Type') ?? '' })
  }

  /** Saves `path` as `name`, and returns whether that worked. `orderToken`, from an order's email link, replaces the login. `body` is posted. */
  async function download(path: string, name: string, orderToken?: string, body?: object): Promise<boolean> {
    if (pending.value) return false
    pending.value = path
    receivedBytes.value = 0
    failure.value = null
    try {
      const response = await request(path, orderToken, body)
      if (response.ok) saveFile(name, await receive(response))
      else failure.value = await failureOf(response)
    } catch {
      failure.value = { status: null }
    }
    pending.value = null
    return failure.value === null
  }

  return { download, pending, receivedBytes, failure }
}

async function failureOf(response: Response): Promise<DownloadFailure> {
  // A proxy's error page is not JSON.
  const body = (await response.json().catch(() => null)) as { error?: string; message?: string } | null
  return { status: response.status, code: body?.error, detail: body?.message }
}
