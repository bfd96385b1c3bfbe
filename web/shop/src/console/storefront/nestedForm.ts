import { nextTick } from 'vue'

let lastId = 0

/** Identifies an item of a list while it is edited, and is the id of the element with its fields. */
export const newId = () => `item-${++lastId}`

export async function focusFieldsOf(id: string) {
  await nextTick()
  document.getElementById(id)?.querySelector('input')?.focus()
}

/** The `state` of a `FieldForm`: each text in `value` by its path, such as `items.0.url`. */
export function textsOf(value: unknown, path: string): Record<string, string> {
  if (typeof value === 'string') return { [path]: value }
  return Object.assign({}, ...Object.entries(value ?? {}).map(([key, inner]) => textsOf(inner, `${path}.${key}`)))
}

/** The key of the message for an invalid field, which the server's errors share. */
export const errorKeyOf = (path: string) => `consoleStorefront.errors.${path.split('.').at(-1)}`
