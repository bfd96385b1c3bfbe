import { inject, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { sessionKey } from '@/graphql/session'

export const IMAGE_TYPES = 'image/jpeg,image/png,image/webp,image/gif,image/avif'

const MAX_BYTES = 25_000_000
/** Message keys by HTTP status. */
const REASONS: Record<number, string> = {
  413: 'console.errors.PICTURE_TOO_LARGE',
  415: 'console.errors.UNSUPPORTED_PICTURE',
  422: 'consoleProducts.images.damaged',
}

/** Uploads images one at a time, including those added meanwhile, and passes the path of each to `take`. */
export function useUploads(take: (url: string) => void) {
  const { t } = useI18n()
  const session = inject(sessionKey)

  const uploading = ref(0)
  /** The name of each image that was not uploaded, with the reason. */
  const failures = ref<string[]>([])
  let latest = Promise.resolve()

  function add(files: Iterable<File>) {
    if (uploading.value === 0) failures.value = []
    for (const file of files) {
      uploading.value += 1
      latest = latest
        .then(() => send(file))
        .catch(() => refuse(file, 0))
        .finally(() => (uploading.value -= 1))
    }
  }

  async function send(file: File) {
    if (file.size > MAX_BYTES) return refuse(file, 413)
    // The server accepts a small file by its first bytes alone.
    const bitmap = await createImageBitmap(file).catch(() => null)
    if (!bitmap) return refuse(file, 415)
    bitmap.close()
    const headers = { Authorization: `Bearer ${session?.token()}`, 'Content-Type': file.type }
    const response = await fetch('/pictures', { method: 'POST', headers, body: file })
    if (!response.ok) return refuse(file, response.status)
    take(((await response.json()) as { url: string }).url)
  }

  function refuse({ name }: File, status: number) {
    const reason = t(REASONS[status] ?? 'consoleProducts.images.failed')
    failures.value.push(t('consoleProducts.images.refused', { name, reason }))
  }

  return { add, uploading, failures }
}
