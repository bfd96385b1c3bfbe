import Papa from 'papaparse'
import { numberFormat } from '@/ui/numberFormat'

/** Without it, spreadsheets read UTF-8 as their legacy encoding. */
const BYTE_ORDER_MARK = '\uFEFF'

/** Writes discount codes as CSV for a locale's spreadsheets. Text from shoppers is exported by the server. */
export function writeCsv(columns: readonly string[], rows: string[][], region: string): string {
  const hasDecimalComma = numberFormat(region).format(0.5).includes(',')
  const options = {
    newline: '\n',
    // Locales with a decimal comma separate cells with semicolons.
    delimiter: hasDecimalComma ? ';' : ',',
    // A spreadsheet runs a cell that starts with = as a formula.
    escapeFormulae: /^[=+\-@\t\r]/,
  }
  return BYTE_ORDER_MARK + Papa.unparse({ fields: [...columns], data: rows }, options)
}
