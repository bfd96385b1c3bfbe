import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { EditableMenuQuery, SaveMenuMutation } from './documents'
import { trimmedLink } from './links'
import type { Link } from './links'
import { newId } from './nestedForm'
import { useListEditor } from './useListEditor'

export interface MenuEntry extends Link {
  id: string
  items: MenuEntry[]
}

export const entryOf = ({ title, url, items = [] }: Link & { items?: Link[] }): MenuEntry => ({ id: newId(), title, url, items: items.map(entryOf) })

/** The entries of both levels, each with its path in the mutation's input. */
export const withPaths = (entries: readonly MenuEntry[], list = 'items'): { entry: MenuEntry; path: string }[] =>
  entries.flatMap((entry, index) => [{ entry, path: `${list}.${index}` }, ...withPaths(entry.items, `${list}.${index}.items`)])

const inputOf = (entry: MenuEntry) => ({ ...trimmedLink(entry), items: entry.items.map(trimmedLink) })

export function useMenuEditor(handle: string) {
  const query = useReading()
  const { run, pending, userErrors, fault } = useAction(SaveMenuMutation)

  async function read() {
    const { items, ...head } = (await query(EditableMenuQuery, { handle })).editableMenu
    return { head, items: items.map(entryOf) }
  }

  const editor = useListEditor({ field: 'items', read, inputOf, userErrors })

  async function save() {
    const isSaved = await editor.save(async (items, expectedRevision) => (await run({ handle, items, expectedRevision }))?.menu)
    if (isSaved && editor.head.value?.automatic) await editor.load()
    return isSaved
  }

  return { ...editor, pending, fault, save }
}
