import { computed } from 'vue'
import type { Ref } from 'vue'
import { useShop } from '@/shop/useShop'
import { localTime } from './localTime'

const MAX_DAYS = 366
const DAY_MS = 86_400_000

/** The days of a report. They default to the current month in the shop's time zone, and are invalid unless they are 1 to 366. */
export function usePeriod(chosen: Readonly<Ref<{ from: string; to: string }>>) {
  const { shop } = useShop()
  const period = computed(() => {
    const to = chosen.value.to || localTime(new Date(), shop.value.timeZone).slice(0, 10)
    return { from: chosen.value.from || `${to.slice(0, 8)}01`, to }
  })
  const isInvalid = computed(() => {
    const days = (Date.parse(period.value.to) - Date.parse(period.value.from)) / DAY_MS + 1
    return !(days >= 1 && days <= MAX_DAYS)
  })
  return { period, isInvalid }
}
