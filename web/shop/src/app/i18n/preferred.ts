import { CONSOLE_LOCALES, LOCALES } from './locales'
import type { ShopLocale } from './locales'

/** The storage key of the chosen language. */
export const CHOICE_KEY = 'prost.locale'

// The gateway writes these attributes: gateway/site/src/page.rs.
const { lang, dataset } = document.documentElement
/** The shop's languages when the page was loaded. */
export const servedLocales = dataset.languages?.split(' ') ?? CONSOLE_LOCALES
/** The languages, other than the first, in which the merchant has translated content. */
export const translatedLocales = dataset.translated?.split(' ') ?? []

/** The browser's languages. A crawler has none, so that it sees each URL as it was served. */
export const browserLanguages = /bot[/-]|Google-/.test(navigator.userAgent) ? [] : navigator.languages

export const isConsolePath = (path: string) => /^\/console\b/i.test(path)

/** The offered language that the visitor chose, or else that their browser asks for, or else the first. */
export function preferredLocale(offered: readonly string[]): ShopLocale {
  const wanted = [localStorage.getItem(CHOICE_KEY) ?? '', ...browserLanguages].map((language) => language.slice(0, 2))
  const best = wanted.find((language) => offered.includes(language)) ?? offered[0]
  return LOCALES.find((locale) => locale === best) ?? 'en'
}

const { pathname, search, hash } = location
const segment = pathname.split('/')[1]
// The development server sends every path the same page.
const named = (dataset.languages ? [lang] : LOCALES).find((locale) => locale === segment)

/** The first page's language. */
export const firstLocale = named ?? preferredLocale(isConsolePath(pathname) ? CONSOLE_LOCALES : servedLocales)

/** Whether the visitor prefers a translation of the page that was served. The editor's preview shows the originals. */
export const wantsTranslation = !named && translatedLocales.includes(firstLocale) && !isConsolePath(pathname) && segment !== 'preview'

/** The language in the URL, which is also that of the merchant's texts. Only a full load changes it. */
export const urlLocale = wantsTranslation ? firstLocale : named

/** The start of every page's path, such as `/fr`. */
export const urlPrefix = urlLocale ? `/${urlLocale}` : ''

export const languageHeader: Record<string, string> = urlLocale ? { 'Prost-Language': urlLocale } : {}

/** Adds the language to a link that a merchant has entered, if it leads to content. */
export const localLink = (url: string) => (/^\/((products|collections|pages|blogs)\b|$)/.test(url) ? urlPrefix + url : url)

if (wantsTranslation) history.replaceState(history.state, '', urlPrefix + pathname + search + hash)
