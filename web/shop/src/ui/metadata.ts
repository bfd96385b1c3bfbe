export interface MetadataItem {
  key: string
  value: string
  /** For display, on the lines of carts and orders. */
  label?: string
  text?: string
}

/** Copies entries without the cache's `__typename`, which an input must not have. */
export const plainEntries = (entries: readonly MetadataItem[]) => entries.map(({ key, value }) => ({ key, value }))
