/** The dead letters of one request: those with these ids, or all of a queue. */
export interface Batch {
  service: string
  queue?: string
  ids?: string[]
  all?: boolean
}

/** The gateway's response to one request. */
export interface Handled {
  items: readonly { queue: string }[]
  missing: readonly string[]
  more: boolean
  until: string
}

export interface Progress {
  handled: number
  missing: number
  /** The number of dead letters per queue. */
  queues: Map<string, number>
  /** Whether there are more than the preview counted. */
  more: boolean
}

/** The most ids in one request. */
const IDS_PER_BATCH = 100

/** Groups dead letters by service and splits them into batches, because a request addresses one service. */
export function batchesOf(deadLetters: readonly { id: string; service: string }[]): Batch[] {
  const services = [...new Set(deadLetters.map((deadLetter) => deadLetter.service))]
  return services.flatMap((service) => {
    const ids = deadLetters.filter((deadLetter) => deadLetter.service === service).map((deadLetter) => deadLetter.id)
    return Array.from({ length: Math.ceil(ids.length / IDS_PER_BATCH) }, (_, index) => ({
      service,
      ids: ids.slice(index * IDS_PER_BATCH, (index + 1) * IDS_PER_BATCH),
    }))
  })
}

/**
 * Sends the batches one round at a time. A queue's remainder is requested with the same cut-off time, so that a message
 * that fails again is not handled twice. Ends when a round fails (`ask` returns null) or `isStopped` is true, without
 * reverting earlier rounds. Returns whether all rounds completed.
 */
export async function runRounds(
  batches: readonly Batch[],
  ask: (batch: Batch, until: string | null) => Promise<Handled | null>,
  { isStopped, onProgress }: { isStopped: () => boolean; onProgress: (progress: Progress) => void },
): Promise<boolean> {
  const progress = { handled: 0, missing: 0, queues: new Map<string, number>(), more: false }
  for (const batch of batches) {
    let until: string | null = null
    let hasMore = true
    while (hasMore) {
      if (isStopped()) return false
      const result = await ask(batch, until)
      if (!result) return false
      count(progress, result)
      onProgress({ ...progress })
      // Repeating a round that handled nothing would never end.
      hasMore = result.more && batch.all === true && result.items.length > 0
      until = result.until
    }
  }
  return true
}

/** A dry run. It sends each batch once, because nothing is removed. */
export async function lookAhead(
  batches: readonly Batch[],
  ask: (batch: Batch) => Promise<Handled | null>,
): Promise<Progress | null> {
  const progress = { handled: 0, missing: 0, queues: new Map<string, number>(), more: false }
  for (const batch of batches) {
    const result = await ask(batch)
    if (!result) return null
    count(progress, result)
    progress.more ||= result.more
  }
  return progress
}

function count(progress: Progress, { items, missing }: Handled) {
  progress.handled += items.length
  progress.missing += missing.length
  for (const { queue } of items) progress.queues.set(queue, (progress.queues.get(queue) ?? 0) + 1)
}
