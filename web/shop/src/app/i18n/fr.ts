import cart from '@/cart/i18n/fr.json'
import catalog from '@/catalog/i18n/fr.json'
import sections from '@/sections/i18n/fr.json'
import ui from '@/ui/i18n/fr.json'
import app from './fr.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart }
