import 'vanilla-cookieconsent/dist/cookieconsent.css'
import './consent.css'
import { getCookie, run, setLanguage, showPreferences } from 'vanilla-cookieconsent'
import { watch } from 'vue'
import { addBundle, i18n, LOCALES } from '@/app/i18n'
import { byLocale } from '@/app/i18n/locales'
import { urlPrefix } from '@/app/i18n/preferred'
import { providers } from './providers'
import type { Purpose } from './providers'
import { privacyPage } from './queries'

const COOKIES = { analytics: /^_g(a|id)/, marketing: /^_(gcl|gac|fb)/ }
const CHOICE_KEY = 'prost.consent'

const { t, locale } = i18n.global
const asking = providers.filter(({ purpose }) => purpose)
const purposes = [...new Set(asking.map(({ purpose }) => purpose as Purpose))]
const listOf = (some: typeof providers) => new Intl.ListFormat(locale.value).format(some.map(({ name }) => name))

/** The library renders these as HTML, so they contain no text of the merchant's. */
async function texts() {
  const slug = await privacyPage()
  const link = slug ? ` <a href="${urlPrefix}/pages/${encodeURIComponent(slug)}">${t('tracking.privacy')}</a>` : ''
  const uses = new Intl.ListFormat(locale.value).format(purposes.map((purpose) => t(`tracking.${purpose}.use`)))
  const description = t('tracking.text', { providers: listOf(asking), uses }) + link
  const common = { title: t('app.footer.cookies'), acceptAllBtn: t('tracking.accept'), acceptNecessaryBtn: t('tracking.reject') }
  const sections = purposes.map((purpose) => ({
    title: `${t(`tracking.${purpose}.title`)} (${listOf(asking.filter((one) => one.purpose === purpose))})`,
    linkedCategory: purpose,
  }))
  return {
    consentModal: { ...common, description, showPreferencesBtn: t('tracking.choose') },
    preferencesModal: { ...common, savePreferencesBtn: t('tracking.save'), closeIconLabel: t('ui.close'), sections: [{ description }, ...sections] },
  }
}

/** Shows the banner unless the visitor has chosen, and passes on each choice. Returns the function that opens the settings. */
export async function askConsent(choose: (purposes: readonly string[]) => void) {
  await addBundle(byLocale(import.meta.glob('./i18n/*.json')))
  const apply = () => choose(getCookie('categories') ?? [])
  await run({
    // Another set of providers needs a new consent.
    revision: asking.reduce((sum, { bit }) => sum + bit, 0),
    cookie: { name: CHOICE_KEY, useLocalStorage: true },
    hideFromBots: false,
    manageScriptTags: false,
    guiOptions: { consentModal: { position: 'bottom left' } },
    categories: Object.fromEntries(purposes.map((purpose) => [purpose, { autoClear: { cookies: [{ name: COOKIES[purpose] }] } }])),
    language: { default: locale.value, translations: Object.fromEntries(LOCALES.map((one) => [one, texts])) },
    onConsent: apply,
    onChange: apply,
  })
  watch(locale, (chosen) => setLanguage(chosen))
  // A withdrawal holds for every tab.
  addEventListener('storage', ({ key }) => key === CHOICE_KEY && apply())
  return showPreferences
}
