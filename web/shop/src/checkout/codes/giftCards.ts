import { isZero, remaining, sumOf } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

export interface GiftCard {
  code: string
  lastCharacters: string
  balance: Money
  minimumCharges?: readonly { paymentMethod: string; amount: Pick<Money, 'amount'> }[]
}

/** The gift card code in a typed text, spelled as the server reads it; null if the text cannot be one. */
export function giftCardCode(text: string): string | null {
  const code = text.replace(/[\s-]/g, '').toUpperCase().replaceAll('O', '0').replace(/[IL]/g, '1')
  return /^[0-9A-Z]{20}$/.test(code) ? code : null
}

/**
 * Splits a total into each card's share and the rest. Like the server, it uses the cards in the order they were entered,
 * and leaves either nothing or at least the payment method's minimum.
 */
export function splitTotal(total: Money, cards: readonly GiftCard[], method?: string) {
  const uncovered = remaining(total.amount, sumOf(cards.map(({ balance }) => balance.amount)))
  const minimum = cards.at(-1)?.minimumCharges?.find(({ paymentMethod }) => paymentMethod === method)?.amount.amount ?? '0'
  const isRaised = !isZero(uncovered) && !isZero(remaining(minimum, uncovered))
  let open = remaining(total.amount, isRaised ? minimum : uncovered)
  const left = { ...total, amount: remaining(total.amount, open) }
  const shares = cards.map(({ lastCharacters, balance }) => {
    const before = open
    open = remaining(before, balance.amount)
    return { lastCharacters, amount: { ...total, amount: remaining(before, open) } }
  })
  return { shares, left, isRaised }
}

export type Split = ReturnType<typeof splitTotal>
