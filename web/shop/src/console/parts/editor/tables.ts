const rowOf = (tag: string) => `<tr>${`<${tag}><br></${tag}>`.repeat(3)}</tr>`
export const NEW_TABLE = `<table><tbody>${rowOf('th')}${rowOf('td').repeat(2)}</tbody></table>`

const emptyCell = (tag: string) => Object.assign(document.createElement(tag), { innerHTML: '<br>' })
const cellsOf = (row: Element | null) => [...(row?.children ?? [])] as HTMLTableCellElement[]
/** A row's cells, each once per column that it spans. */
const slotsOf = (row: Element | null) => cellsOf(row).flatMap((cell) => Array<HTMLTableCellElement>(cell.colSpan).fill(cell))

export const TABLE_EDITS = ['addRow', 'addColumn', 'deleteRow', 'deleteColumn'] as const

/** Edits the table at a cell. A table without cells is removed. */
export function editTable(cell: HTMLTableCellElement, edit: (typeof TABLE_EDITS)[number]) {
  const [row, table] = [cell.closest('tr'), cell.closest('table')]
  if (!row || !table) return
  const index = slotsOf(row).lastIndexOf(cell)
  if (edit === 'addRow') table.insertRow(row.rowIndex + 1).append(...slotsOf(row).map(() => emptyCell('td')))
  else if (edit === 'deleteRow') row.remove()
  else {
    for (const other of [...table.rows].flatMap((each) => slotsOf(each)[index] ?? [])) {
      if (other.colSpan > 1) other.colSpan += edit === 'addColumn' ? 1 : -1
      else if (edit === 'addColumn') other.after(emptyCell(other.localName))
      else other.remove()
    }
  }
  if (!table.querySelector('td, th')) table.remove()
}
