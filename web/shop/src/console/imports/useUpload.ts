import { computed, inject, onScopeDispose, ref } from 'vue'
import { sessionKey } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import { CancelImportMutation, CreateImportMutation, PreviewImportMutation } from './documents'

const ATTEMPTS = 4
const RETRY_MS = 2000

/** Uploads a file in chunks and requests its preview. Leaving the page stops the upload. */
export function useUpload() {
  const session = inject(sessionKey)
  const create = useAction(CreateImportMutation)
  const preview = useAction(PreviewImportMutation)
  const cancel = useAction(CancelImportMutation)
  /** The uploaded share of the file; null while nothing is being uploaded. */
  const progress = ref<number | null>(null)
  const hasFailed = ref(false)
  let isLeft = false
  onScopeDispose(() => (isLeft = true))

  async function sendChunk(path: string, body: Blob): Promise<boolean> {
    for (let attempt = 1; attempt <= ATTEMPTS && !isLeft; attempt++) {
      const headers = { Authorization: `Bearer ${session?.token()}`, 'Content-Type': 'application/octet-stream' }
      const response = await fetch(path, { method: 'PUT', headers, body }).catch(() => null)
      if (response?.ok) return true
      // The session renews its token by itself, so a 401 may pass too.
      if (response && response.status < 500 && ![401, 429].includes(response.status)) return false
      const retryAfterMs = Number(response?.headers.get('Retry-After')) * 1000
      await new Promise((resolve) => setTimeout(resolve, retryAfterMs || RETRY_MS))
    }
    return false
  }

  async function send(file: File): Promise<string | null> {
    const created = (await create.run({ fileName: file.name, sizeBytes: file.size }))?.productImport
    if (!created) return null
    const { id, chunkBytes } = created
    for (let start = 0; start < file.size; start += chunkBytes) {
      progress.value = start / file.size
      if (await sendChunk(`/imports/${id}/chunks/${start / chunkBytes}`, file.slice(start, start + chunkBytes))) continue
      hasFailed.value = true
      await cancel.run({ id })
      return null
    }
    return (await preview.run({ id, downloadImages: true })) ? id : null
  }

  /** The id of the new import; null if the upload failed. */
  function upload(file: File): Promise<string | null> {
    progress.value = 0
    hasFailed.value = false
    return send(file).finally(() => (progress.value = null))
  }

  return {
    upload,
    progress,
    hasFailed,
    errors: computed(() => [...create.userErrors.value, ...preview.userErrors.value]),
    fault: computed(() => create.fault.value ?? preview.fault.value),
  }
}
