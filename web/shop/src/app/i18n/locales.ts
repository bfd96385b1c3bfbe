/** A language tag of two letters. */
export type ShopLocale = string

/** The loaders of a domain's translations, by language. */
export type Texts = Record<ShopLocale, () => Promise<{ default: object }>>

/** Keys the result of `import.meta.glob` by the language that each file is named for. */
export const byLocale = (files: Record<string, () => Promise<unknown>>) =>
  Object.fromEntries(Object.entries(files).map(([path, load]) => [path.split(/[/.]/).at(-2), load])) as Texts

/** Translations for every page. Other domains load theirs with their routes. */
export const shellTexts = byLocale(import.meta.glob('./[a-z][a-z].ts'))

export const CONSOLE_LOCALES: readonly ShopLocale[] = ['en', 'de']

/** The storefront's languages, English first. */
export const LOCALES: readonly ShopLocale[] = [...new Set([...CONSOLE_LOCALES, ...Object.keys(shellTexts)])]

/** A language's own name for itself, such as "Français". */
export const languageName = (locale: ShopLocale) =>
  (new Intl.DisplayNames(locale, { type: 'language' }).of(locale) ?? locale).replace(/^./, (first) => first.toUpperCase())
