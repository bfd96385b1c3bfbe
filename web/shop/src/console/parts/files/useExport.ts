import { proxyRefs } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { useLongRead } from '../data/useLongRead'
import { writeCsv } from './csv'
import { save } from './download'

/** Saves pages of records as a CSV file. Show it with `<ExportStatus>`, and do not destructure it. */
export function useExport<Node>(fileName: string, columns: readonly string[], rowsOf: (node: Node, region: string) => string[][]) {
  const { region } = useFormat()
  const { collect, ...progress } = useLongRead()

  async function start(pages: AsyncIterable<readonly Node[]>) {
    const rows = (await collect(pages))?.flatMap((node) => rowsOf(node, region.value))
    if (rows) save(fileName, 'text/csv', writeCsv(columns, rows, region.value))
  }
  return proxyRefs({ ...progress, start })
}

export type Export = Omit<ReturnType<typeof useExport>, 'start'>
