import { remaining } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

export interface GiftCard {
  code: string
  lastCharacters: string
  balance: Money
}

/** The gift card code in a typed text, spelled as the server reads it; null if the text cannot be one. */
export function giftCardCode(text: string): string | null {
  const code = text.replace(/[\s-]/g, '').toUpperCase().replaceAll('O', '0').replace(/[IL]/g, '1')
  return /^[0-9A-Z]{20}$/.test(code) ? code : null
}

/** What each card pays of a total, and what is left. Like the server, it uses them in the order they were entered. */
export function splitTotal(total: Money, cards: readonly GiftCard[]) {
  let left = total.amount
  const shares = cards.map(({ lastCharacters, balance }) => {
    const before = left
    left = remaining(before, balance.amount)
    return { lastCharacters, amount: { ...total, amount: remaining(before, left) } }
  })
  return { shares, left: { ...total, amount: left } }
}

export type Split = ReturnType<typeof splitTotal>
