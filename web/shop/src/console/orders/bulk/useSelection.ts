import { useSelection as useSelectedRows, useStoredSelection } from '../../parts/lists/useSelection'
import type { OrderFilter } from '../orderFilter'

const KEY = 'prost.selectedOrders'

export const selectedIds = () => useStoredSelection(KEY).value.ids
export const useSelection = (filter: () => OrderFilter) => useSelectedRows(KEY, filter)
