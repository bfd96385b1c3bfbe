import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from './useCatalogLanguage'

/** A category's texts: translated if a translation exists, or else marked with the catalogue's language. */
export function useDepartmentText() {
  const { locale, getLocaleMessage } = useI18n()
  const catalogLanguage = useCatalogLanguage()
  const known = computed(
    () => (getLocaleMessage(locale.value) as { departments?: Record<string, string> }).departments ?? {},
  )
  const isKnown = (text: string | null | undefined): text is string => typeof text === 'string' && Object.hasOwn(known.value, text)
  return {
    /** A category's name or description. */
    departmentText: (text: string | null | undefined) => (isKnown(text) ? known.value[text] : text) ?? '',
    /** The `lang` attribute for that text. */
    departmentLang: (text: string | null | undefined) => (isKnown(text) ? undefined : catalogLanguage.value),
  }
}
