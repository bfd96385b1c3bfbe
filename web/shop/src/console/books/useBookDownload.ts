import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useDownload } from '@/app/download'
import { numberFormat } from '@/ui/numberFormat'
import { useFormat } from '@/ui/useFormat'

export interface BookFile {
  name: string
  type: string
}

export const pathOf = ({ name, type }: BookFile) => `/downloads/books/${name}.${type}`

/** Downloads the files of the books. Their numbers follow the shop's locale, so that its spreadsheets can open them. */
export function useBookDownload() {
  const { t } = useI18n()
  const { region } = useFormat()
  const { download, pending, receivedBytes, failure } = useDownload()

  function start(file: BookFile, { from, to }: { from: string; to: string }) {
    const decimal = numberFormat(region.value).format(0.5).includes(',') ? 'comma' : 'point'
    void download(`${pathOf(file)}?${new URLSearchParams({ from, to, decimal })}`, `${file.name}-${from}-${to}.${file.type}`)
  }

  const failureText = computed(() => {
    if (!failure.value) return ''
    return failure.value.status === 429 ? t('consoleBooks.downloads.busy') : t('consoleBooks.downloads.failed')
  })
  return { start, pending, receivedBytes, failureText }
}
