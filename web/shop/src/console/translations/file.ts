import Papa from 'papaparse'

/** The server takes 2,000 translations and 1 MB in a request. A character has up to three bytes. */
const LIMITS = { rows: 2000, characters: 250_000 }

/** The text of a UTF-8 or UTF-16 file. Any other gives null, because a guess could garble its accents. */
export function decode(bytes: Uint8Array): string | null {
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8'
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** Splits a file into parts that fit a request. Each has the headings, and blank lines that preserve the line numbers. */
export function split(text: string, limits = LIMITS): string[] {
  const headings = /^.*(?:([,;\t])[ "]*Translation\b|\bTranslation[ "]*([,;\t])).*(?:\r\n|\r|\n)/im.exec(text)
  if (!headings) return [text]
  const head = text.slice(0, headings.index + headings[0].length)
  const body = text.slice(head.length)
  const starts = [0]
  let [rows, rowStart] = [0, 0]
  Papa.parse(body, {
    delimiter: headings[1] ?? headings[2],
    step({ meta: { cursor } }) {
      const isFull = rows === limits.rows || cursor - (starts.at(-1) ?? 0) > limits.characters
      if (isFull && rows > 0 && cursor > rowStart) {
        starts.push(rowStart)
        rows = 0
      }
      rows += 1
      rowStart = cursor
    },
  })
  let skipped = 0
  return starts.map((start, index) => {
    const part = body.slice(start, starts[index + 1])
    const padding = '\n'.repeat(skipped)
    skipped += part.match(/\r\n|\r|\n/g)?.length ?? 0
    return head + padding + part
  })
}
