import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useErrorText, useFaultText } from '@/ui/useErrorText'
import { useChunks } from '../parts/files/useChunks'
import { CancelImportMutation, CreateImportMutation, PreviewImportMutation } from './documents'
import type { Settings } from './documents'

/** Uploads files in chunks and requests their previews. Leaving the page stops the upload. */
export function useUpload(settings: Partial<Settings>) {
  const { t } = useI18n()
  const errorText = useErrorText('consoleImports')
  const faultText = useFaultText()
  const { request, isLeft } = useChunks()
  const create = useAction(CreateImportMutation)
  const preview = useAction(PreviewImportMutation)
  const cancel = useAction(CancelImportMutation)
  /** The uploaded share of the current file; null while nothing is being uploaded. */
  const progress = ref<number | null>(null)
  const failures = ref<{ fileName: string; reason: string }[]>([])

  const reasonOf = ({ fault, userErrors }: typeof create | typeof preview) =>
    fault.value ? faultText(fault.value) : userErrors.value.map(errorText).join(' ')

  async function send(file: File): Promise<{ id: string } | { reason: string }> {
    const created = (await create.run({ fileName: file.name, sizeBytes: file.size }))?.productImport
    if (!created) return { reason: reasonOf(create) }
    const { id, chunkBytes } = created
    for (let start = 0; start < file.size; start += chunkBytes) {
      progress.value = start / file.size
      if ((await request(`/imports/${id}/chunks/${start / chunkBytes}`, file.slice(start, start + chunkBytes)))?.ok) continue
      await cancel.run({ id })
      return { reason: t('consoleImports.upload.failed') }
    }
    return (await preview.run({ id, downloadImages: true, ...settings })) ? { id } : { reason: reasonOf(preview) }
  }

  /** A file that fails is listed in `failures`, and does not stop the others. */
  async function upload(files: readonly File[], onUploaded: (id: string) => void) {
    failures.value = []
    for (const file of files) {
      if (isLeft()) return
      progress.value = 0
      const result = await send(file).finally(() => (progress.value = null))
      if ('id' in result) onUploaded(result.id)
      else failures.value.push({ fileName: file.name, reason: result.reason })
    }
  }

  return { upload, progress, failures }
}
