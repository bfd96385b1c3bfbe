import { isEditable } from './cells'
import type { Row } from './cells'
import type { Edits } from './useEdits'

const MAX_ROWS = 1_000

/** A spreadsheet quotes a cell that has a tab, a line break or a quote. */
const CELL = /(?:"((?:[^"]|"")*)"|([^\t\n]*))(\t|\n|$)/gy

/** The cells that a spreadsheet has copied. Its last line break starts no row. */
export function readBlock(text: string): string[][] {
  const rows: string[][] = [[]]
  for (const [, quoted, plain = '', end] of text.replace(/\r\n?/g, '\n').replace(/\n$/, '').matchAll(CELL)) {
    rows.at(-1)?.push((quoted?.replaceAll('""', '"') ?? plain).trim())
    if (end === '') break
    if (end === '\n') rows.push([])
  }
  return rows
}

/**
 * Enters a block into the columns with these `keys`; a total has none. The outcome is a key of `consoleStock.paste`.
 * A block that does not fit was probably pasted at the wrong cell, so none of it is entered.
 */
export async function paste(block: string[][], keys: (string | undefined)[], readRows: (count: number) => Promise<Row[]>, edits: Edits) {
  if (block.length > MAX_ROWS) return { outcome: 'tooLong', n: MAX_ROWS }
  if (block.some((cells) => cells.slice(keys.length).some(Boolean))) return { outcome: 'tooWide', n: keys.length }
  const rows = await readRows(block.length).catch(() => null)
  if (!rows) return { outcome: 'failed', n: 0 }
  if (block.slice(rows.length).flat().some(Boolean)) return { outcome: 'tooTall', n: rows.length, pasted: block.length }
  const skipped = new Set<string>()
  for (const [index, variant] of rows.entries()) {
    for (const [column, text] of block[index]?.entries() ?? []) {
      const key = keys[column]
      if (key && isEditable(variant, key)) {
        edits.enter(variant, key, text)
        edits.settle(variant, key)
      } else if (text) skipped.add(variant.name)
    }
  }
  return { outcome: 'done', n: rows.length, last: rows.at(-1)?.name, skipped: [...skipped] }
}
