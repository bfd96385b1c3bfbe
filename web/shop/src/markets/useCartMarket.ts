import { useToast } from '@nuxt/ui/composables/useToast'
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCart } from '@/cart/useCart'
import type { Cart } from '@/cart/useCart'
import { isOrderUnconfirmed } from '@/checkout/ordering/useAttempt'
import { useAction } from '@/graphql/useAction'
import { keyOf, market, markets } from '@/shop/market'
import { SetCartMarketMutation } from './documents'

/** Whether the cart is moving to another market, so that its prices are about to change. */
export const isCartMoving = ref(false)

const marketOf = ({ countryCode, total }: Cart) => ({ countryCode, currencyCode: total.currencyCode })

/** Keeps the cart in the shopper's market. If it cannot move, the shopper returns to the cart's, so that pages and cart agree. */
export function useCartMarket() {
  const { t } = useI18n()
  const toast = useToast()
  const { cart, refresh } = useCart()
  const { run, userErrors } = useAction(SetCartMarketMutation)

  async function follow(): Promise<void> {
    const [moved, wanted] = [cart.value, market.value]
    if (moved?.status !== 'ACTIVE' || isCartMoving.value || isOrderUnconfirmed() || keyOf(wanted) === keyOf(marketOf(moved))) return
    // An account's cart may have got its market on another device.
    if (!keyOf(wanted) && markets.value.length > 0) return void (moved.countryCode && (market.value = marketOf(moved)))

    isCartMoving.value = true
    const isMoved = await run({ cartId: moved.id, ...wanted })
    const now = await refresh().finally(() => (isCartMoving.value = false))
    if (keyOf(market.value) !== keyOf(wanted) || now?.id !== moved.id) return follow()
    if (isMoved || keyOf(marketOf(now)) === keyOf(wanted)) return
    market.value = marketOf(now)
    const lacksPrice = userErrors.value.some(({ code }) => code === 'CURRENCY_MISMATCH')
    toast.add({ title: lacksPrice ? t('app.market.refused', { currency: wanted.currencyCode }) : t('ui.fault.text'), color: 'warning', duration: 0 })
  }

  watch([market, () => cart.value && cart.value.id + keyOf(marketOf(cart.value))], follow, { immediate: true })
}
