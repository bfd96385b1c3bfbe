import { createI18n } from 'vue-i18n'
import type { I18n, Locale, LocaleMessageDictionary, VueMessageType } from 'vue-i18n'
import { LOCALES, shellTexts } from './locales'
import type { ShopLocale, Texts } from './locales'
import { firstLocale } from './preferred'

export { CONSOLE_LOCALES, LOCALES, languageName } from './locales'
export type { ShopLocale } from './locales'

type Messages = LocaleMessageDictionary<VueMessageType>

const bundles = new Set([shellTexts])

/** Picks among "one | many" or "none | one | many" by the language's rules: in French, 0 is singular. */
const pluralRule = (locale: ShopLocale) => (count: number, forms: number) =>
  forms > 2 && count === 0 ? 0 : forms - (new Intl.PluralRules(locale).select(count) === 'one' ? 2 : 1)

export const i18n = createI18n({
  legacy: false,
  locale: firstLocale as Locale,
  fallbackLocale: false,
  messages: {},
  pluralRules: Object.fromEntries(LOCALES.map((locale) => [locale, pluralRule(locale)])),
  missingWarn: import.meta.env.DEV,
}) as I18n<Record<string, Messages>, Record<string, never>, Record<string, never>, string, false>

/** Loads a language's translations, and then switches to it. */
export async function speak(locale: ShopLocale) {
  for (const bundle of bundles) {
    // The console's bundle has fewer languages.
    const loaded = await bundle[locale]?.()
    if (loaded) i18n.global.mergeLocaleMessage(locale, loaded.default as Messages)
  }
  i18n.global.locale.value = locale
  document.documentElement.lang = locale
}

/** Adds a lazily loaded domain's translations, for the current language and any chosen later. */
export async function addBundle(part: Texts) {
  bundles.add(part)
  await speak(i18n.global.locale.value)
}

export const restored = speak(firstLocale)
