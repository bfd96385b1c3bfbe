import { addBundle } from '@/app/i18n'
import { byLocale } from '@/app/i18n/locales'

export const loaded = addBundle(byLocale(import.meta.glob('./i18n/*.json')))
