import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import { useMayOpen } from '../parts/access/useMayOpen'
import { placesOf } from './places'

/** The pages and settings that the user may open. */
export function usePlaces() {
  const { t, te } = useI18n()
  const { shop } = useShop()
  const mayOpen = useMayOpen()
  const textOf = (key: string) => (te(key) || te(key, 'en') ? t(key, { currency: shop.value.currency }) : '')
  return computed(() => placesOf(textOf).filter(({ to }) => mayOpen(to)))
}
