import Papa from 'papaparse'
import { numberFormat } from '@/ui/numberFormat'

/** Without it, spreadsheets read UTF-8 as their legacy encoding. */
const BYTE_ORDER_MARK = '\uFEFF'
/** A spreadsheet that expects another separator ignores the quotes, so a cell can also start inside a text. */
const FORMULA_START = /(^|[,;\t\r\n])(?=[\s"]*[=+\-@])/g
/** Such text cannot call a function. */
const PHONE_NUMBER = /^\+?[\d ()./-]*((x|ext\.?) ?\d+)?$/i

const hasDecimalComma = (region: string) => numberFormat(region).format(0.5).includes(',')
const asText = (cell: string) => cell.replace(FORMULA_START, "$1'")

function write(columns: readonly string[], data: string[][], region: string) {
  const options = { newline: '\n', delimiter: hasDecimalComma(region) ? ';' : ',', quotes: (cell: string) => /[,;\t]/.test(cell) }
  return BYTE_ORDER_MARK + Papa.unparse({ fields: [...columns], data }, options)
}

/** Writes CSV for a locale's spreadsheets. Text that one could run as a formula gets an apostrophe in front. */
export const writeCsv = (columns: readonly string[], rows: string[][], region: string) =>
  write(columns, rows.map((row) => row.map(asText)), region)

/** Like `writeCsv`, for a carrier's tool, which would reject an apostrophe before a phone number. */
export const writeCarrierCsv = (columns: readonly string[], rows: string[][], region: string) =>
  write(columns, rows.map((row) => row.map((cell) => (PHONE_NUMBER.test(cell) ? cell : asText(cell)))), region)

/** A decimal such as `12.50`, as the locale's spreadsheets read it. */
export const csvDecimal = (decimal: string, region: string) => (hasDecimalComma(region) ? decimal.replace('.', ',') : decimal)
