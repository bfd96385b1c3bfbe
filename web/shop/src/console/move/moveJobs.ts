import type { ImportRow } from '../imports/documents'
import { KIND_PAGES } from '../imports/jobs'

const rank = ({ kind }: ImportRow) => Object.keys(KIND_PAGES).indexOf(kind ?? '')
/** Of two files of one kind, the newer comes last, so that it wins. */
const inImportOrder = (newestFirst: ImportRow[]) => newestFirst.reverse().sort((a, b) => rank(a) - rank(b))

/** The move's imports among the shop's, which come newest first. `done` has only the latest import of each file. */
export function moveJobs(all: readonly ImportRow[]) {
  const withStatus = (...statuses: ImportRow['status'][]) => all.filter(({ keepEdits, status }) => keepEdits && statuses.includes(status))
  const done = withStatus('DOWNLOADING', 'COMPLETED')
  return {
    open: inImportOrder(withStatus('PREVIEWING', 'READY', 'IMPORTING', 'FAILED')),
    done: inImportOrder(done.filter((job) => job === done.find(({ fileName, kind }) => fileName === job.fileName && kind === job.kind))),
  }
}

/** The old shop's currency, if its orders or prices show that it differs from this shop's. */
export function otherCurrency(jobs: readonly ImportRow[], own: string): string | undefined {
  const ofOrders = jobs.flatMap(({ summary }) => summary?.totals ?? [])
  const ofPrices = jobs.flatMap(({ summary }) => summary?.samplePrices.flatMap(({ price }) => price ?? []) ?? [])
  // A file of products may not state its currency, and is then read in this shop's.
  const codes = new Set((ofOrders.length > 0 ? ofOrders : ofPrices).map(({ currencyCode }) => currencyCode))
  return codes.size === 1 && !codes.has(own) ? [...codes][0] : undefined
}
