import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { isShopping } from '@/graphql/shopperHeaders'
import { useShop } from '@/shop/useShop'
import { numberFormat, regionOf } from './numberFormat'

/** Money as the gateway sends it: an exact decimal string, never a float. */
export interface Money {
  amount: string
  currencyCode: string
}

const SECONDS = { minimumFractionDigits: 2, maximumFractionDigits: 2 }
const DEADLINE = { year: 'numeric', month: 'long', day: 'numeric', hour: 'numeric', minute: '2-digit', timeZoneName: 'short' } as const
const PRECISE = { hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 3 } as const

/** The storefront spells out months, as emails do. The console's tables abbreviate them. */
const dateStyle = () => (isShopping.value ? 'long' : 'medium')

/** Money, numbers and times in the shop's locale and time zone. */
export function useFormat() {
  const { locale } = useI18n()
  const { shop } = useShop()
  const region = computed(() => shop.value.locale ?? regionOf(locale.value, shop.value.currency))
  const textRegion = computed(() => (region.value.startsWith(locale.value) ? region.value : regionOf(locale.value)))
  // UTC is the default, which few shoppers live in: they see their own time until the shop sets a zone.
  const timeZone = computed(() => (shop.value.timeZone === 'UTC' ? undefined : shop.value.timeZone))
  const formatDate = (iso: string, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(textRegion.value, { timeZone: timeZone.value, ...options }).format(new Date(iso))

  return {
    /** The locale of amounts and numbers. */
    region,
    /** The locale of dates and units, which contain words and so stay in the page's language. */
    textRegion,
    formatDate,
    money: ({ amount, currencyCode }: Money) =>
      // Given the string, Intl formats every digit; given a float it would round.
      numberFormat(region.value, { style: 'currency', currency: currencyCode }).format(amount as `${number}`),
    /** `€` for EUR. */
    currencySymbol: (currency: string) =>
      numberFormat(region.value, { style: 'currency', currency, currencyDisplay: 'narrowSymbol' })
        .formatToParts(0)
        .find(({ type }) => type === 'currency')?.value ?? currency,
    /** For the axis of a chart, where `€1.2K` is enough. */
    roundMoney: (value: number, currency: string) =>
      numberFormat(region.value, { style: 'currency', currency, notation: 'compact' }).format(value),
    number: (value: number) => numberFormat(region.value).format(value),
    /** Formats a fraction as a whole percentage. */
    percent: (share: number) => numberFormat(region.value, { style: 'percent' }).format(share),
    /** Formats a duration in seconds. */
    seconds: (ms: number) => numberFormat(region.value, SECONDS).format(ms / 1000),
    date: (iso: string) => formatDate(iso, { dateStyle: dateStyle() }),
    /** Formats a calendar day such as `2026-11-20`, in any time zone. */
    calendarDay: (day: string) => formatDate(`${day}T00:00:00Z`, { day: 'numeric', month: 'short', timeZone: 'UTC' }),
    /** A time with milliseconds, for saga events. */
    time: (iso: string) => formatDate(iso, PRECISE),
    dateTime: (iso: string) => formatDate(iso, { dateStyle: dateStyle(), timeStyle: 'short' }),
    /** Names the time zone, which may not be the shopper's. */
    deadline: (iso: string) => formatDate(iso, isShopping.value ? DEADLINE : { ...DEADLINE, month: 'short' }),
  }
}
