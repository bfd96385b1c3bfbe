/**
 * Writes edited HTML as one HTML block of CommonMark, which is rendered as it stands. Converting it to Markdown's own
 * syntax, as Turndown does, would lose merged cells and underlining. The comments of the `previous` source are kept.
 */
export function toMarkdown(html: string, previous: string) {
  const block = html
    .replace(/<(\/?)div>/g, '<$1p>')
    // A page's plain text has the line breaks of its source.
    .replace(/(<br>|<\/(?:p|h\d|li|tr)>)\n*/g, '$1\n')
    .trim()
    // A blank line would end the block.
    .replace(/\n(?=[ \t]*\n)/g, '&#10;')
  return block && [`<div>${block}</div>`, ...(previous.match(/<!--.*?-->/gs) ?? [])].join('\n\n')
}
