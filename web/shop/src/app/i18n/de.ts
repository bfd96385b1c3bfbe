import cart from '@/cart/i18n/de.json'
import { departments } from '@/catalog/departments.de'
import catalog from '@/catalog/i18n/de.json'
import sections from '@/sections/i18n/de.json'
import ui from '@/ui/i18n/de.json'
import app from './de.json'

/** Translations for every page. Other domains load theirs with their routes. */
export default { ...app, ...ui, ...catalog, ...sections, ...cart, departments }
