import cart from '@/cart/i18n/es.json'
import catalog from '@/catalog/i18n/es.json'
import sections from '@/sections/i18n/es.json'
import ui from '@/ui/i18n/es.json'
import app from './es.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart }
