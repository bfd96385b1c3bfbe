import type { ResultOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import type { Money } from '@/ui/useFormat'
import { digitsOf, sumOf, toMinor } from '@/ui/money'
import { localTime } from '../parts/time/localTime'
import type { ReportsQuery } from './documents'

type Reports = ResultOf<typeof ReportsQuery>['reports']

const DAY_MS = 86_400_000

export interface Day {
  /** `2026-11-20` */
  day: string
  orders: number
  /** In the smallest unit of the currency. */
  revenueMinor: number
}

/** The last days in the shop's time zone, without gaps: a day without a sale is a zero, not a missing bar. */
export function everyDay(sales: Reports['salesPerDay'], now: Date, days: number): Day[] {
  const today = Date.parse(localTime(now, useShop().shop.value.timeZone).slice(0, 10))
  const currency = mainCurrency(sales)
  const digits = digitsOfRevenue(sales)
  const byDay = new Map<string, Day>()
  for (const { day, orders, revenue } of sales) {
    const known = byDay.get(day) ?? { day, orders: 0, revenueMinor: 0 }
    known.orders += orders
    if (revenue.currencyCode === currency) known.revenueMinor += Number(toMinor(revenue.amount, digits))
    byDay.set(day, known)
  }
  return Array.from({ length: days }, (_, index) => {
    const day = new Date(today - (days - 1 - index) * DAY_MS).toISOString().slice(0, 10)
    return byDay.get(day) ?? { day, orders: 0, revenueMinor: 0 }
  })
}

/** The currency of the charts: the shop's, or the one with the most orders if all sales were in others. */
export function mainCurrency(sales: Reports['salesPerDay']): string {
  const counts = new Map<string, number>()
  for (const { orders, revenue } of sales) {
    counts.set(revenue.currencyCode, (counts.get(revenue.currencyCode) ?? 0) + orders)
  }
  const [most] = [...counts].sort(([, a], [, b]) => b - a)
  const { currency } = useShop().shop.value
  return most && !counts.has(currency) ? most[0] : currency
}

/** The decimal places of the main currency. */
export function digitsOfRevenue(sales: Reports['salesPerDay']): number {
  const currency = mainCurrency(sales)
  const own = sales.filter(({ revenue }) => revenue.currencyCode === currency)
  return Math.max(0, ...own.map(({ revenue }) => digitsOf(revenue.amount)))
}

/** Total sales in each other currency. */
export function otherRevenue(sales: Reports['salesPerDay']): Money[] {
  const amounts = new Map<string, string[]>()
  for (const { revenue } of sales) {
    amounts.set(revenue.currencyCode, [...(amounts.get(revenue.currencyCode) ?? []), revenue.amount])
  }
  amounts.delete(mainCurrency(sales))
  return [...amounts].map(([currencyCode, own]) => ({ currencyCode, amount: sumOf(own) }))
}

export const FUNNEL_STEPS = ['cartsFilled', 'checkouts', 'confirmed', 'shipped', 'delivered'] as const

export interface Step {
  step: (typeof FUNNEL_STEPS)[number]
  count: number
  /** The share of the largest step, from 0 to 1. */
  share: number
  /** The share of the previous step, from 0 to 1; null if it is not meaningful. */
  kept: number | null
}

export function funnelSteps(funnel: Reports['checkoutFunnel']): Step[] {
  const widest = Math.max(...FUNNEL_STEPS.map((step) => funnel[step]), 1)
  return FUNNEL_STEPS.map((step, index) => {
    const before = FUNNEL_STEPS[index - 1]
    const count = funnel[step]
    // A cart can be filled before the period and ordered within it, so a step can exceed the previous one.
    const kept = before && funnel[before] >= count && funnel[before] > 0 ? count / funnel[before] : null
    return { step, count, share: count / widest, kept }
  })
}

export interface Ending {
  outcome: string
  code: string | null
  sagas: number
  share: number
}

/** Order outcomes over all days, most frequent first. */
export function endings(outcomes: Reports['sagaOutcomes']): Ending[] {
  const sums = new Map<string, Ending>()
  for (const { outcome, code, sagas } of outcomes) {
    const key = `${outcome} ${code ?? ''}`
    const sum = sums.get(key) ?? { outcome, code, sagas: 0, share: 0 }
    sum.sagas += sagas
    sums.set(key, sum)
  }
  const all = [...sums.values()]
  const total = Math.max(all.reduce((sum, { sagas }) => sum + sagas, 0), 1)
  return all.map((ending) => ({ ...ending, share: ending.sagas / total })).sort((a, b) => b.sagas - a.sagas)
}
