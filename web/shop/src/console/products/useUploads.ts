import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { UploadPictureMutation } from './documents'
import { shrink, toBase64 } from './picture'
import { useReason } from './useReason'

/** Uploads pictures one after the other, those that come meanwhile, too; `take` is given the address of each. */
export function useUploads(take: (url: string) => void) {
  const { t } = useI18n()
  const reasonOf = useReason()
  const upload = useAction(UploadPictureMutation)

  const uploading = ref(0)
  /** What each picture that is missing is called, and why it is. */
  const failures = ref<string[]>([])
  let latest = Promise.resolve()

  function add(files: Iterable<File>) {
    if (uploading.value === 0) failures.value = []
    for (const file of files) {
      uploading.value += 1
      latest = latest.then(() => bring(file)).finally(() => (uploading.value -= 1))
    }
  }

  async function bring(file: File) {
    const { name } = file
    const blob = await shrink(file)
    if (!blob) return void failures.value.push(t('consoleProducts.images.unreadable', { name }))
    const payload = await upload.run({ contentBase64: await toBase64(blob), contentType: blob.type })
    if (payload?.url) return take(payload.url)
    failures.value.push(t('consoleProducts.images.refused', { name, reason: reasonOf(upload) }))
  }

  return { add, uploading, failures }
}
