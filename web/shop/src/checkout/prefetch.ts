import { i18n } from '@/app/i18n'
import { demoTexts } from '@/demo/texts'
import { checkoutTexts } from './texts'

/** Fetches the scripts of the cart and the checkout before the shopper needs them. A failure shows when they are needed. */
export function prefetchCheckout() {
  const texts = [checkoutTexts, demoTexts].map(async (bundle) => bundle[i18n.global.locale.value]?.())
  void Promise.allSettled([import('@/cart/CartDrawer.vue'), ...texts, import('./CheckoutPage.vue')])
}
