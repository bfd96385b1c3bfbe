export const LOCALES = ['en', 'de'] as const
export type ShopLocale = (typeof LOCALES)[number]

/** The storage key of the chosen language. */
export const CHOICE_KEY = 'prost.locale'

/** The offered language that the visitor chose, or else that their browser asks for, or else the first. */
export function preferredLocale(offered: readonly string[] = LOCALES): ShopLocale {
  const wanted = [localStorage.getItem(CHOICE_KEY) ?? '', ...navigator.languages].map((language) => language.slice(0, 2))
  const best = wanted.find((language) => offered.includes(language)) ?? offered[0]
  return LOCALES.find((locale) => locale === best) ?? 'en'
}

/** Translations for every page. Other domains load theirs with their routes. */
export const shellTexts = {
  en: () => import('./en'),
  de: () => import('./de'),
}
