import type { ResultOf } from '@/graphql/tada'
import type { ReportsQuery } from './documents'

type Reports = ResultOf<typeof ReportsQuery>['reports']

export const FUNNEL_STEPS = ['cartsFilled', 'checkouts', 'confirmed'] as const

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

/** The outcomes other than a confirmed order, most frequent first. Their shares are of all outcomes. */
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
  return all.filter(({ outcome }) => outcome !== 'CONFIRMED').map((ending) => ({ ...ending, share: ending.sagas / total })).sort((a, b) => b.sagas - a.sagas)
}
