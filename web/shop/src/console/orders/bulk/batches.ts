/** The API takes 100 orders, but that many packing slips exceed its complexity limit. */
const BATCH_SIZE = 50

export const batchesOf = <Item>(items: readonly Item[]) =>
  Array.from({ length: Math.ceil(items.length / BATCH_SIZE) }, (_, index) => items.slice(index * BATCH_SIZE, (index + 1) * BATCH_SIZE))

/** Reads orders in batches, oldest first. */
export async function* ordersOf<Order>(ids: readonly string[], read: (ids: string[]) => Promise<{ ordersByIds: Order[] }>) {
  for (const batch of batchesOf([...ids].sort())) yield (await read(batch)).ordersByIds
}
