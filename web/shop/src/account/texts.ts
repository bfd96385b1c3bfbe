/** This domain's translations, loaded with its routes. */
export const accountTexts = {
  en: () => import('./i18n/en.json'),
  de: () => import('./i18n/de.json'),
}
