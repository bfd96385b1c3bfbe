export interface QuantityRule {
  min: number
  max: number | null
  step: number
}

/** The server's limit for one variant in a cart. */
const MAX_UNITS = 999

/** Rounds a quantity up to the rule's step, within its limits. */
export function allowedQuantity(wanted: number, rule?: Partial<QuantityRule> | null) {
  const { min = 1, max, step = 1 } = rule ?? {}
  return Math.max(Math.min(Math.ceil(Math.trunc(wanted) / step) * step, max ?? MAX_UNITS - (MAX_UNITS % step)), min)
}
