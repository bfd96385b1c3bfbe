import Papa from 'papaparse'
import { numberFormat } from '@/ui/numberFormat'

/** Without it, spreadsheets read UTF-8 as their legacy encoding. */
const BYTE_ORDER_MARK = '\uFEFF'

/** Amounts use the locale's decimal separator. Text is unchanged. */
export type Cell = string | { amount: string }

/** Writes a table as CSV for a locale's spreadsheets. */
export function writeCsv(columns: readonly string[], rows: Cell[][], region: string): string {
  const hasDecimalComma = numberFormat(region).format(0.5).includes(',')
  const textOf = (cell: Cell) => {
    if (typeof cell === 'string') return cell
    return hasDecimalComma ? cell.amount.replace('.', ',') : cell.amount
  }
  const options = {
    newline: '\n',
    // Locales with a decimal comma separate cells with semicolons.
    delimiter: hasDecimalComma ? ';' : ',',
    // A spreadsheet runs a cell that starts with = as a formula.
    escapeFormulae: /^[=+\-@\t\r]/,
  }
  return BYTE_ORDER_MARK + Papa.unparse({ fields: [...columns], data: rows.map((row) => row.map(textOf)) }, options)
}
