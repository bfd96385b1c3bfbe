import { useSessionStorage } from '@vueuse/core'
import { computed, watch } from 'vue'
import type { OrderFilter } from '../orderFilter'

export const MAX_SELECTED = 500

/** Stored, so that the print page can read it, and the list still has it afterwards. */
const useStored = () => useSessionStorage<{ filter: string; ids: readonly string[] }>('prost.selectedOrders', { filter: '', ids: [] })

export const selectedIds = () => useStored().value.ids

/** The ids of the selected orders, on any page of the list. Changing the filter clears them. */
export function useSelection(filter: () => OrderFilter) {
  const stored = useStored()
  watch(
    () => JSON.stringify(filter()),
    (current) => {
      if (current !== stored.value.filter) stored.value = { filter: current, ids: [] }
    },
    { immediate: true },
  )
  return computed({ get: () => stored.value.ids, set: (ids) => (stored.value.ids = ids.slice(0, MAX_SELECTED)) })
}
