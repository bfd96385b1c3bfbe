import { useI18n } from 'vue-i18n'
import { isZero, toMinor } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import { usePercentText } from '../parts/values/usePercentText'
import { selectedCount } from './discountForm'
import type { Discount, Terms } from './discountForm'

type Offer = Pick<Terms, 'target' | 'percent' | 'amount' | 'productIds' | 'productGroupIds' | 'categoryIds' | 'buyXGetY'>

/** Describes discounts in words. */
export function useDiscountTexts() {
  const { t } = useI18n()
  const { money, formatDate } = useFormat()
  const percentText = usePercentText()

  /** For example "10% off the order"; empty until the discount has a value. */
  function offerOf(offer: Offer): string {
    const { target, percent, amount, buyXGetY } = offer
    if (isZero(amount?.amount ?? percent ?? '0')) return ''
    const isFree = toMinor(percent ?? '', 3) === 100_000n
    if (target === 'SHIPPING' && isFree) return t('consoleDiscounts.offer.freeShipping')
    const value = amount ? money(amount) : percentText(percent ?? '0')
    if (buyXGetY) return t(`consoleDiscounts.offer.${isFree ? 'getFree' : 'getReduced'}`, { buy: buyXGetY.buyQuantity, get: buyXGetY.getQuantity, value })
    return t(`consoleDiscounts.offer.${target !== 'SHIPPING' && selectedCount(offer) > 0 ? 'selected' : target}`, { value })
  }

  function periodOf({ startsOn, endsOn }: Pick<Terms, 'startsOn' | 'endsOn'>): string {
    const [from, to] = [startsOn, endsOn].map((day) => day && formatDate(`${day}T00:00:00Z`, { dateStyle: 'medium', timeZone: 'UTC' }))
    if (from) return t(`consoleDiscounts.period.${to ? 'between' : 'from'}`, { from, to })
    return t(`consoleDiscounts.period.${to ? 'until' : 'always'}`, { to })
  }

  return {
    offerOf,
    periodOf,
    titleOf: (discount: Discount) => discount.code ?? discount.name ?? offerOf(discount),
    /** One amount per currency. */
    sumsOf: (sums: readonly Money[]) => sums.map(money).join(' · ') || '–',
  }
}
