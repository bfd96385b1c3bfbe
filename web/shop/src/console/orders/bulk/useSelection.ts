import { useSelection as useSelectedRows, useStoredSelection } from '../../parts/lists/useSelection'
import type { OrderFilter } from '../orderFilter'

const KEY = 'prost.selectedOrders'

export const selectedIds = () => useStoredSelection(KEY).value.ids
export const useSelection = (filter: () => OrderFilter) => useSelectedRows(KEY, filter)

/** The orders of the last purchase of labels. They leave the selection, so that nobody picks them twice. */
export const useLabelled = () => useStoredSelection('prost.labelledOrders')
