import { useSessionStorage } from '@vueuse/core'
import { computed, watch } from 'vue'

export const MAX_SELECTED = 500

/** Stored, so that other pages can read it, and the list still has it afterwards. */
export const useStoredSelection = (key: string) => useSessionStorage<{ filter: string; ids: readonly string[] }>(key, { filter: '', ids: [] }, { flush: 'sync' })

/** The ids of the selected rows, on any page of a list. Changing the filter clears them. */
export function useSelection(key: string, filter: () => object) {
  const stored = useStoredSelection(key)
  watch(
    () => JSON.stringify(filter()),
    (current) => {
      if (current !== stored.value.filter) stored.value = { filter: current, ids: [] }
    },
    { immediate: true },
  )
  return computed({ get: () => stored.value.ids, set: (ids) => (stored.value.ids = ids.slice(0, MAX_SELECTED)) })
}
