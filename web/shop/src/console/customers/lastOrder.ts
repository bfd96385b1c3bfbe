import type { Customer } from './useCustomers'

/** The time of a customer's latest order, placed here or imported. */
export const lastOrderAt = ({ lastOrder, lastImportedOrder }: Customer) =>
  [lastOrder, lastImportedOrder].flatMap((order) => order?.createdAt ?? []).sort().at(-1)
