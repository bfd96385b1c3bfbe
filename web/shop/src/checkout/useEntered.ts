import { useSessionStorage } from '@vueuse/core'
import type { Entered } from './steps'

/** The data entered at checkout. It is personal, so only this tab keeps it. */
export const useEntered = () => useSessionStorage<Entered>('prost.checkout', { address: null, paymentMethod: null })
