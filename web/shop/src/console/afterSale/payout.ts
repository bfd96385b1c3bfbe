import { isZero, remaining } from '@/ui/money'
import type { ConsoleOrder } from '../orders/useOrders'

/** Where a refund goes. Empty for the original payments. */
export type Destination = '' | 'GIFT_CARDS_FIRST' | 'STORE_CREDIT'

/** The payments that still have money to refund. */
export const refundablePayments = ({ payments }: ConsoleOrder) =>
  payments?.filter(({ captured, refunded }) => !isZero(remaining(captured.amount, refunded.amount))) ?? []
