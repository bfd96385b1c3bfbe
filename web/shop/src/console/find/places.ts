import { pathOfPage, SECTIONS } from '../navigation'
import { GROUPS, pathOf, titleOf } from '../settings/topics'

/** The fields of each section or topic: keys of their labels, by default below `consoleSettings.fields`. */
export const FIELDS: Record<string, string> = {
  general: 'name currency locale timeZone',
  seller: 'company line1 city postalCode countryCode email phone vatId registration',
  home: 'text',
  languages: 'defaultLanguage languages',
  mailServer: 'consoleConnections.fields.host consoleConnections.fields.sender consoleConnections.fields.smtpPassword consoleConnections.EMAIL.test',
  notifications: 'notificationEmails',
  reminders: 'consoleReminders.checkout consoleReminders.delay consoleReminders.stock',
  privacy: 'consolePrivacy.days',
  capture: 'chargeAtShipping',
  stripe: 'stripeDashboardMethods',
  manual: 'enabled instructions days cashOnDelivery maxTotal payAtPickup',
  limits: 'minimumOrderValue maxOpenOrders',
  business: 'reverseCharge',
  shipping: 'consoleDestinations.freeFrom consoleDestinations.shipping consoleDestinations.taxIncluded consoleDestinations.shippingTax consoleDestinations.method.pickup consoleDestinations.method.limits consoleDestinations.places.title consoleDestinations.surcharges.title',
  taxes: 'consoleTaxes.taxClass consoleTaxes.scheme.title consoleTaxes.netPrices.label',
  invoices: 'timing invoicePrefix creditNotePrefix footer',
  returns: 'returnDays returnInstructions',
  legal: 'withdrawalForm',
  stock: 'lowStockThreshold backorderDays',
  filters: 'limitTags shownTags',
  reviews: 'consoleReviews.settings.enabled consoleReviews.settings.invite consoleReviews.settings.days',
  tracking: 'googleAnalyticsId googleAdsId metaPixelId plausibleDomain',
  password: 'passwordPage password message',
}

export type Place = ReturnType<typeof placesOf>[number]

/** The index of all topics, their sections, and the navigation's pages. `textOf` is empty for an unknown key. */
export function placesOf(textOf: (key: string) => string) {
  const own = (key: string) => textOf(`consoleSettings.${key}`)
  const place = (id: string, to: string, icon: string, title: string, text = '', group = '') => {
    const labels = FIELDS[id]?.split(' ').map((key) => (key.includes('.') ? textOf(key) : own(`fields.${key}`))) ?? []
    return { id, to, icon, title, text, group, labels, synonyms: own(`synonyms.${id}`).split(', ') }
  }
  const settings = Object.entries(GROUPS).flatMap(([group, topics]) =>
    topics.flatMap((topic) => {
      const [path, title] = [pathOf(topic), textOf(titleOf(topic))]
      const section = (id: string) => place(id, `${path}#${id}`, topic.icon, `${title} › ${own(`sections.${id}.title`)}`, own(`sections.${id}.text`))
      return [place(topic.id, path, topic.icon, title, own(`topics.${topic.id}.text`), group), ...(topic.sections ?? []).filter((id) => id !== topic.id).map(section)]
    }),
  )
  const pages = SECTIONS.flatMap((section) =>
    [section, ...(section.pages ?? [])].map(({ name, text }) => place(name, pathOfPage(name), section.icon, textOf(text), name === section.name ? '' : textOf(section.text))),
  )
  return [...settings, ...pages.filter(({ to }) => !settings.some((setting) => setting.to === to))]
}

/** Ignores case and accents, also where an umlaut is typed as two letters. */
const wordsOf = (text: string): string[] =>
  text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('ß', 'ss').replace(/([aou])e/g, '$1').match(/[\p{L}\p{N}]+/gu) ?? []
const stemOf = (word: string) => word.replace(/(?<=.{3})(ies|es|s)$|(?<=.{4})(en|[eny])$/, '')

/** Words that say nothing about the setting, as in "change my currency". */
const FILLERS = wordsOf('a the my to of for how change edit add set up turn on off setting settings der die das ändern einrichten einstellen einstellungen')

/** A long stem also matches inside a compound, and across spaces and hyphens. */
const has = (words: string[], stem: string) => words.some((word) => word.startsWith(stem)) || (stem.length > 4 && words.join('').includes(stem))

/** The places that have every word of `query`, best first. If there is none, those that have the most of its words, and at least half. */
export function search(places: readonly Place[], query: string): Place[] {
  const typed = wordsOf(query.replaceAll('-', ''))
  const telling = typed.filter((word) => !FILLERS.includes(word))
  const stems = (telling.length > 0 ? telling : typed).map(stemOf)
  const exact = matches(places, stems)
  if (exact.length > 0 || query.includes('@')) return exact
  const known = places.map((place) => stems.filter((stem) => matches([place], [stem]).length > 0))
  const most = Math.max(stems.length / 2, ...known.map(({ length }) => length))
  return places.flatMap((place, at) => (known[at]?.length === most ? matches([place], known[at]) : [])).sort(byScore)
}

const byScore = (one: { score: number }, other: { score: number }) => other.score - one.score

/** A matching field's label replaces the description. */
function matches(places: readonly Place[], stems: readonly string[]) {
  const hasAll = (words: string[]) => stems.every((stem) => has(words, stem))
  const scored = places.flatMap((place) => {
    const phrases = [[place.text], place.labels, place.synonyms, [place.title]].flatMap((texts, rank) => texts.map((text) => ({ words: wordsOf(text), rank })))
    if (stems.length === 0 || !stems.every((stem) => phrases.some(({ words }) => has(words, stem)))) return []
    // A phrase counts for more the less else it says.
    const score = Math.max(0, ...phrases.filter(({ words }) => hasAll(words)).map(({ words, rank }) => rank + (3 * stems.length) / Math.max(words.length, stems.length)))
    return [{ ...place, score, text: place.labels.find((label) => hasAll(wordsOf(label))) ?? place.text }]
  })
  return scored.sort(byScore)
}
