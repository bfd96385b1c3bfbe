import cart from '@/cart/i18n/nl.json'
import catalog from '@/catalog/i18n/nl.json'
import sections from '@/sections/i18n/nl.json'
import ui from '@/ui/i18n/nl.json'
import app from './nl.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart }
