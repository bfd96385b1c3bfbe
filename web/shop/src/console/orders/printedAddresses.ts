import { useLocalStorage } from '@vueuse/core'
import type { Ref } from 'vue'

interface Addressed {
  id: string
  addressStamp: string | null
}

type Stamps = [id: string, stamp: string][]

/** The address fingerprints of the packing slips and labels made in this browser, by order, newest last. */
const slips = useLocalStorage<Stamps>('prost.printed', [])
const labels = useLocalStorage<Stamps>('prost.labelled', [])

/** Enough for a few days of packing. An older slip counts as printed elsewhere. */
const MOST = 2000

const noteIn = (made: Ref<Stamps>) => (...orders: Addressed[]) => {
  const stamps = new Map(orders.flatMap(({ id, addressStamp }) => (addressStamp ? [[id, addressStamp] as const] : [])))
  made.value = [...made.value.filter(([id]) => !stamps.has(id)), ...stamps].slice(-MOST)
}

export const notePrinted = noteIn(slips)
export const noteLabelled = noteIn(labels)

const stampIn = (made: Ref<Stamps>, id: string) => made.value.find(([known]) => known === id)?.[1]

/** The fingerprint of the address that the parcel goes to: the label's, or else the slip's, or else the one on screen. */
export const expectedStamp = ({ id, addressStamp }: Addressed): string | null => stampIn(labels, id) ?? stampIn(slips, id) ?? addressStamp
