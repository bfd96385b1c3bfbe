import cart from '@/cart/i18n/en.json'
import catalog from '@/catalog/i18n/en.json'
import sections from '@/sections/i18n/en.json'
import ui from '@/ui/i18n/en.json'
import app from './en.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart }
