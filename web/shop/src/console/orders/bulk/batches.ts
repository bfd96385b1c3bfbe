const WRITE_BATCH_SIZE = 50
/** The API takes 100 orders, but that many packing slips exceed its complexity limit. */
export const READ_BATCH_SIZE = 25

export const batchesOf = <Item>(items: readonly Item[], size = WRITE_BATCH_SIZE) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size))

/** Reads orders in batches, oldest first. */
export async function* ordersOf<Order>(ids: readonly string[], read: (ids: string[]) => Promise<{ ordersByIds: Order[] }>) {
  for (const batch of batchesOf([...ids].sort(), READ_BATCH_SIZE)) yield (await read(batch)).ordersByIds
}
