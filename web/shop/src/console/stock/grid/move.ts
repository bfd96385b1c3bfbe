/** Moves between the inputs of a table as in a spreadsheet. Left and right first move the caret, unless all is selected. */
export function move(event: KeyboardEvent) {
  const { target: cell, key, shiftKey } = event
  if (!(cell instanceof HTMLInputElement) || event.altKey || event.ctrlKey || event.metaKey || (shiftKey && key !== 'Enter')) return
  const across = key === 'ArrowLeft' ? cell.selectionStart === 0 && -1 : key === 'ArrowRight' && cell.selectionEnd === cell.value.length && 1
  const step = across || { ArrowUp: -1, ArrowDown: 1, Enter: shiftKey ? -1 : 1 }[key]
  if (!step) return
  const line = [...(cell.closest(across ? 'tr' : 'table')?.querySelectorAll('input') ?? [])].filter(({ name }) => across || name === cell.name)
  const next = line[line.indexOf(cell) + step]
  if (next) event.preventDefault()
  next?.focus()
}
