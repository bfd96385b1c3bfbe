import { useI18n } from 'vue-i18n'
import type { ChosenShipping } from '../prices/breakdown'

/** Texts for a shipping method. */
export function useShippingText() {
  const { t } = useI18n()

  const nameOf = ({ name, pickup }: Pick<ChosenShipping, 'name' | 'pickup'>) =>
    name ?? t(pickup ? 'checkout.charges.pickup' : 'checkout.delivery.standard')

  function estimateOf({ minDays, maxDays }: Pick<ChosenShipping, 'minDays' | 'maxDays'>): string {
    if (maxDays === null) return minDays ? t('checkout.delivery.atLeast', minDays) : ''
    if (maxDays === 0) return t('checkout.delivery.sameDay')
    if (!minDays) return t('checkout.delivery.within', maxDays)
    return minDays === maxDays ? t('checkout.delivery.days', maxDays) : t('checkout.delivery.range', { min: minDays, max: maxDays })
  }

  return { nameOf, estimateOf }
}
