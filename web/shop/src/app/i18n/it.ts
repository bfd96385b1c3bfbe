import cart from '@/cart/i18n/it.json'
import catalog from '@/catalog/i18n/it.json'
import sections from '@/sections/i18n/it.json'
import ui from '@/ui/i18n/it.json'
import app from './it.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart }
