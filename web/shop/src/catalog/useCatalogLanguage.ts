import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { urlLocale } from '@/app/i18n/preferred'
import { useShop } from '@/shop/useShop'

/** The `lang` of the merchant's texts, which is the shop's default language; none if they are translated or the page is in it. */
export function useCatalogLanguage() {
  const { locale } = useI18n()
  const { shop } = useShop()
  return computed(() => (urlLocale || locale.value === shop.value.languages[0] ? undefined : shop.value.languages[0]))
}
