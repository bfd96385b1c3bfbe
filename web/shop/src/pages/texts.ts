import { byLocale } from '@/app/i18n/locales'

/** This domain's translations, loaded with its routes. */
export const pagesTexts = byLocale(import.meta.glob('./i18n/*.json'))
