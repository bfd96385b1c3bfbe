import { useLocalStorage } from '@vueuse/core'

interface Addressed {
  id: string
  addressStamp: string | null
}

/** The address fingerprints of the packing slips and labels made in this browser, by order, newest last. */
const printed = useLocalStorage<[id: string, stamp: string][]>('prost.printed', [])

/** Enough for a few days of packing. An older slip counts as printed elsewhere. */
const MOST = 2000

export function notePrinted(...orders: Addressed[]) {
  const stamps = new Map(orders.flatMap(({ id, addressStamp }) => (addressStamp ? [[id, addressStamp] as const] : [])))
  printed.value = [...printed.value.filter(([id]) => !stamps.has(id)), ...stamps].slice(-MOST)
}

/** The fingerprint of the address that the user saw: the printed one, or else the one on screen. */
export const expectedStamp = ({ id, addressStamp }: Addressed): string | null =>
  printed.value.find(([known]) => known === id)?.[1] ?? addressStamp
