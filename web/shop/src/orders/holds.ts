import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

interface Payment {
  amount: Money
  captured: Money
  hold: { amount: Money } | null
}

/** Whether a card hold was no longer needed, and is or will be released without a charge. */
export const isReleased = ({ hold, captured }: Payment) => Boolean(hold && isZero(hold.amount.amount) && isZero(captured.amount))

/** The amount that a payment stands for. A card hold may be charged for less than was authorised. */
export function amountOf(payment: Payment): Money {
  if (!payment.hold || isReleased(payment)) return payment.amount
  return isZero(payment.captured.amount) ? payment.hold.amount : payment.captured
}
