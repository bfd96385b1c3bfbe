import type { Money } from '@/ui/useFormat'

/** A product's price plus the surcharges in its currency. The API writes all amounts of a currency with the same decimals. */
export function withSurcharges({ amount, currencyCode }: Money, inputs: readonly { surcharge?: Money | null }[]): Money {
  const sum = inputs.reduce((total, { surcharge }) => total + (surcharge?.currencyCode === currencyCode ? Number(surcharge.amount) : 0), Number(amount))
  return { amount: sum.toFixed(amount.split('.')[1]?.length), currencyCode }
}
