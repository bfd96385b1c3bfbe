import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useChunks } from '../../parts/files/useChunks'
import { CreateFileUploadMutation } from './documents'

const MAX_BYTES = 2 ** 31 - 1

type Upload = { url: string; partBytes: number }
export type Failure = 'size' | 'interrupted' | 'refused'

/** Uploads a variant's files in parts. A file that is chosen again continues its upload, also after a reload. */
export function useFileUpload() {
  const create = useAction(CreateFileUploadMutation)
  const { request, isLeft } = useChunks()
  const progress = ref<{ name: string; sent: number; size: number } | null>(null)
  let isStopped = false

  async function send(productId: string, file: File, replacesId?: string): Promise<Failure | null> {
    const { name, size, lastModified } = file
    if (size === 0 || size > MAX_BYTES) return 'size'
    progress.value = { name, sent: 0, size }
    const key = `prost.upload.${[productId, replacesId, name, size, lastModified].join()}`
    const earlier = JSON.parse(localStorage.getItem(key) ?? 'null') as Upload | null
    const status = earlier && (await request(earlier.url))
    if (earlier && !status) return 'interrupted'
    const received = status?.ok ? ((await status.json()) as { received_bytes: number }).received_bytes : 0
    const upload = status?.ok ? earlier : (await create.run({ productId, name, sizeBytes: size, replacesId }))?.upload
    if (!upload) return 'refused'
    localStorage.setItem(key, JSON.stringify(upload))
    let isRefused = false
    for (let sent = received; sent < size && !isRefused; sent += upload.partBytes) {
      progress.value = { name, sent, size }
      const response = isStopped ? null : await request(`${upload.url}?offset=${sent}`, file.slice(sent, sent + upload.partBytes))
      if (!response) return 'interrupted'
      isRefused = !response.ok
    }
    localStorage.removeItem(key)
    return isRefused ? 'refused' : null
  }

  /** Returns why the file is not attached, or null. */
  async function upload(productId: string, file: File, replacesId?: string): Promise<Failure | null> {
    isStopped = false
    return isLeft() ? 'interrupted' : send(productId, file, replacesId).finally(() => (progress.value = null))
  }

  return { upload, stop: () => void (isStopped = true), progress, userErrors: create.userErrors, fault: create.fault }
}
