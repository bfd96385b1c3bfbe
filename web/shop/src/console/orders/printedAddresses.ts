import { useLocalStorage } from '@vueuse/core'

interface Addressed {
  id: string
  addressStamp: string | null
}

/** The address fingerprints of the packing slips printed in this browser, by order, newest last. */
const printed = useLocalStorage<[id: string, stamp: string][]>('prost.printed', [])

/** Enough for a few days of packing. An older slip counts as printed elsewhere. */
const MOST = 1000

export function notePrinted({ id, addressStamp }: Addressed) {
  if (!addressStamp) return
  const others = printed.value.filter(([known]) => known !== id)
  printed.value = [...others, [id, addressStamp] as [string, string]].slice(-MOST)
}

/** The fingerprint of the address that the user saw: the printed one, or else the one on screen. */
export const expectedStamp = ({ id, addressStamp }: Addressed): string | null =>
  printed.value.find(([known]) => known === id)?.[1] ?? addressStamp
