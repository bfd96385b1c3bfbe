import { ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import { save } from '../parts/files/download'
import { pagesOf, useLongRead } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import { ImportPricesMutation, PriceListExportQuery } from './documents'
import { partsOf } from './fileParts'
import type { PriceList } from './priceListForm'

const MAX_FILE_BYTES = 16_000_000

export function usePriceExport() {
  const read = useReading()
  const { collect, pending, fault } = useLongRead()

  async function download({ id, name }: PriceList) {
    const parts = await collect(
      pagesOf(async (after) => {
        const { csv, nextCursor } = (await read(PriceListExportQuery, { id, after })).priceListExport
        return { edges: [{ node: csv }], pageInfo: { hasNextPage: nextCursor !== null, endCursor: nextCursor } }
      }),
    )
    if (parts) save(`${name}.csv`, 'text/csv', parts.join(''))
  }
  return { download, isExporting: pending, exportFault: fault }
}

/** Imports a file part by part, and stops at the first part that has errors. */
export function usePriceImport(id: string) {
  const { t } = useI18n()
  const { number } = useFormat()
  const { run, userErrors, fault } = useAction(ImportPricesMutation)
  const pending = ref(false)
  const failure = shallowRef<{ text: string; lines: string[] } | null>(null)

  function fail(reason: string, lines: string[] = [], line = 0) {
    failure.value = { text: t(`consolePriceLists.import.${reason}`, { line: number(line) }), lines }
    return null
  }

  async function send(file: File) {
    if (file.size > MAX_FILE_BYTES) return fail('tooLarge')
    const parts = partsOf(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''))
    if (!parts) return fail('tooLarge')
    const total = { changed: 0, removed: 0, unchanged: 0 }
    const warnings = new Set<string>()
    for (const { bytes, skippedLines } of parts) {
      const inFile = (message: string) => message.replace(/\bline (\d+)/g, (_, line) => `line ${Number(line) + skippedLines}`)
      const summary = (await run({ id, contentBase64: btoa(bytes) }))?.summary
      if (fault.value) return fail('interrupted')
      if (!summary) return fail(skippedLines > 0 ? 'partly' : 'invalid', userErrors.value.map(({ message }) => inFile(message)), skippedLines + 1)
      for (const name of ['changed', 'removed', 'unchanged'] as const) total[name] += summary[name]
      for (const warning of summary.warnings) warnings.add(inFile(warning))
    }
    const counts = Object.fromEntries(Object.entries(total).map(([name, count]) => [name, number(count)]))
    return { text: t('consolePriceLists.import.done', counts), warnings: [...warnings] }
  }

  /** Returns null if the import failed. */
  function importFile(file: File) {
    pending.value = true
    failure.value = null
    return send(file)
      .catch(() => fail('interrupted'))
      .finally(() => (pending.value = false))
  }
  return { importFile, pending, failure, fault }
}
