import { createSharedComposable } from '@vueuse/core'
import { computed, shallowRef, watch } from 'vue'
import { useLacks } from './parts/access/useLacks'
import { HealthQuery } from './documents'
import { usePolledQuery } from './parts/data/usePolledQuery'

const POLL_EVERY_MS = 5_000

/** The number of readings to keep: five minutes' worth. */
const READINGS = 60

/** An unsent event of this age counts as delayed. */
const DELAYED_S = 30

/** One reading, for the trend lines. */
export interface Reading {
  waiting: number
  pendingEvents: number
  oldestAgeS: number
  deadLetters: number
}

const sum = (numbers: (number | null)[]) => numbers.reduce<number>((total, number) => total + (number ?? 0), 0)

/** The current state of queues, outboxes and stuck orders. All components share one poll. */
export const useHealth = createSharedComposable(() => {
  const pause = useLacks('SYSTEM_READ')
  const { data, error, latestError, fetching, readAt, refresh } = usePolledQuery({ query: HealthQuery, variables: {}, pause }, POLL_EVERY_MS)

  const queues = computed(() => data.value?.queues ?? [])
  const outboxes = computed(() => data.value?.outboxes ?? [])
  const ages = computed(() => outboxes.value.flatMap((outbox) => outbox.oldestAgeS ?? []))

  const deadLetters = computed(() => sum(queues.value.map((queue) => queue.deadLetters)))
  const waiting = computed(() => sum(queues.value.flatMap((queue) => [queue.ready, queue.inFlight, queue.delayed])))
  const pendingEvents = computed(() => sum(outboxes.value.map((outbox) => outbox.pending)))
  const oldestAgeS = computed(() => (ages.value.length > 0 ? Math.max(...ages.value) : null))

  const stuck = computed(() => data.value?.stuck.items.length ?? 0)

  const history = shallowRef<readonly Reading[]>([])
  watch(readAt, () => {
    const reading = {
      waiting: waiting.value,
      pendingEvents: pendingEvents.value,
      oldestAgeS: oldestAgeS.value ?? 0,
      deadLetters: deadLetters.value,
    }
    history.value = [...history.value, reading].slice(-READINGS)
  })

  return {
    isKnown: computed(() => data.value !== undefined),
    queues,
    outboxes,
    deadLetters,
    waiting,
    pendingEvents,
    oldestAgeS,
    isDelayed: computed(() => (oldestAgeS.value ?? 0) > DELAYED_S),
    history,
    failedEvents: computed(() => sum(outboxes.value.map((outbox) => outbox.failed))),
    silentServices: computed(() => outboxes.value.filter((box) => box.pending === null).map((box) => box.service)),
    stuck,
    /** The number of stuck orders to show. Only the first hundred are counted. */
    stuckText: computed(() => (data.value?.stuck.nextCursor ? `${stuck.value}+` : String(stuck.value))),
    error,
    latestError,
    fetching,
    refresh,
  }
})
