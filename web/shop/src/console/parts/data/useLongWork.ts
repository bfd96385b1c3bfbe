import { computed } from 'vue'
import type { Ref } from 'vue'

interface Work {
  /** `stopping` lasts until the request in flight has ended. */
  state: Ref<string>
  mayRun: () => boolean
  run: () => Promise<void>
  stop: () => void
}

type Emit = ((event: 'done') => void) & ((event: 'close') => void)

/** The state of a dialog for a long task. The task starts once, and closing the dialog stops it first. */
export function useLongWork({ state, mayRun, run, stop }: Work, emit: Emit) {
  const isRunning = computed(() => state.value === 'running' || state.value === 'stopping')

  async function start() {
    if (!mayRun()) return
    await run()
    emit('done')
  }

  function close() {
    if (isRunning.value) stop()
    else emit('close')
  }

  return { isRunning, start, close }
}
