import { useI18n } from 'vue-i18n'
import type { CartCodeFields } from '@/cart/documents'
import type { UserError } from '@/graphql/errors'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useErrorText } from '@/ui/useErrorText'
import { useFormat } from '@/ui/useFormat'
import { countryOptions } from '../address/countries'
import { ApplyDiscountCodeMutation, RemoveDiscountCodeMutation } from '../documents'
import { codeChanges } from '../prices/useQuote'

export type CartCode = ResultOf<typeof CartCodeFields>
type Problem = Pick<CartCode, 'problemCode' | 'problem' | 'minSubtotal' | 'minQuantity' | 'unpaidOrderId'> & Partial<Pick<CartCode, 'countryCodes'>>

export const isDiscountError = ({ code }: UserError) => code.startsWith('DISCOUNT_')

/** The codes that must be removed before checkout. A refused checkout may know of a limit that the quote does not. */
export function blockingCodes(codes: readonly CartCode[], errors: readonly UserError[]): CartCode[] {
  const flagged = codes.filter(({ blocksCheckout }) => blocksCheckout)
  const refusal = errors.find(isDiscountError)
  if (flagged.length > 0 || !refusal) return flagged
  const named = codes.filter(({ code }) => `${refusal.message} `.toLowerCase().includes(`code ${code.toLowerCase()} `))
  return (named.length > 0 ? named : codes).map((code) => ({ ...code, problemCode: refusal.code, problem: refusal.message }))
}

/** Describes a code that `applyDiscountCode` refused. */
export function problemOf({ code, message }: UserError, refusal?: Omit<Problem, 'problemCode' | 'problem'> | null): Problem {
  return {
    problemCode: code === 'VALIDATION_FAILED' ? 'DISCOUNT_CODE_NOT_FOUND' : code,
    problem: message,
    minSubtotal: refusal?.minSubtotal ?? null,
    minQuantity: refusal?.minQuantity ?? null,
    unpaidOrderId: refusal?.unpaidOrderId ?? null,
  }
}

/** Adds and removes a cart's discount codes, and explains why one does not apply. */
export function useDiscountCodes(cartId: () => string) {
  const { t, locale } = useI18n()
  const { money } = useFormat()
  const errorText = useErrorText('checkout')
  const applying = useAction(ApplyDiscountCodeMutation)
  const removal = useAction(RemoveDiscountCodeMutation)

  /** Reloads the prices after a failure too, because a lost response may hide a change. */
  async function change(sent: Promise<object | null>) {
    const payload = await sent
    codeChanges.value++
    return payload !== null
  }

  function problemText({ problemCode, problem, minSubtotal, minQuantity, countryCodes, unpaidOrderId }: Problem) {
    if (unpaidOrderId) return t('checkout.codes.held')
    if (problemCode === 'DISCOUNT_MINIMUM_SUBTOTAL' && minSubtotal) return t('checkout.codes.minSubtotal', { amount: money(minSubtotal) })
    if (problemCode === 'DISCOUNT_MINIMUM_QUANTITY' && minQuantity) return t('checkout.codes.minQuantity', { n: minQuantity })
    const countries = countryOptions(countryCodes ?? [], locale.value).map(({ text }) => text)
    if (countries.length > 0) return t('checkout.codes.countries', { countries: countries.join(', ') })
    return errorText({ code: problemCode ?? 'DISCOUNT_NOTHING_TO_SAVE', field: null, message: problem ?? '' })
  }

  return {
    apply: (code: string) => change(applying.run({ cartId: cartId(), code })),
    remove: (code: string) => change(removal.run({ cartId: cartId(), code })),
    applying,
    removal,
    problemText,
  }
}
