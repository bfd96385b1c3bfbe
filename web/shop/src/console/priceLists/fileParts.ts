import Papa from 'papaparse'

/** Fits a GraphQL request of 1 MiB in Base64. */
const MAX_PART_BYTES = 700_000
const MAX_PART_ROWS = 40_000
/** An xlsx file, or text in UTF-16. */
const UNSPLITTABLE = /^(PK|\xFF\xFE|\xFE\xFF)/

/**
 * Splits a file between rows into parts that each start with its headings. Strings hold one byte per character, so the
 * server still detects the encoding. Null if a part is too large.
 */
export function partsOf(bytes: string, maxBytes = MAX_PART_BYTES): { bytes: string; skippedLines: number }[] | null {
  if (UNSPLITTABLE.test(bytes)) return bytes.length > maxBytes ? null : [{ bytes, skippedLines: 0 }]
  const ends: number[] = []
  Papa.parse(bytes, { skipEmptyLines: true, step: ({ meta }) => ends.push(meta.cursor) })
  const [headings = '', ...rows] = ends.map((end, index) => bytes.slice(ends[index - 1] ?? 0, end))

  let part = { bytes: headings, skippedLines: 0 }
  const parts = [part]
  let lines = 0
  for (const row of rows) {
    if (headings.length + row.length > maxBytes) return null
    if (part.bytes.length + row.length > maxBytes || lines - part.skippedLines >= MAX_PART_ROWS) {
      part = { bytes: headings, skippedLines: lines }
      parts.push(part)
    }
    part.bytes += row
    lines += row.match(/\r\n?|\n/g)?.length ?? 0
  }
  return parts
}
