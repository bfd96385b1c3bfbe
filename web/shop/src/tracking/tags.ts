// Decides when providers run. The console shares this origin, so their scripts must never meet a staff session or a token.
import { watch } from 'vue'
import type { Router } from 'vue-router'
import { isConsolePath, urlPrefix } from '@/app/i18n/preferred'
import type { Session } from '@/graphql/session'
import { providers } from './providers'
import type { Purpose, Send, ShopEvent } from './providers'
import { needsConsent } from './track'

/** Set from a staff login until its logout. It also covers other tabs, and a session that could not be restored yet. */
const STAFF_KEY = 'prost.staff'
const SHOPPING = /^\/($|(products|collections|pages|blogs)(\/|$)|(cart|checkout|orders\/[^/]+)\/?$)/

const running = new Map<(typeof providers)[number], Send>()
let accepted: readonly string[] = []
let isReady = false
/** This page's events, for a provider that starts later. */
let events: ShopEvent[] = []

/** Whether a URL is a page for shopping, without a secret. */
export const isTrackable = ({ pathname, search, hash }: URL | Location) =>
  SHOPPING.test(pathname.slice(urlPrefix.length) || '/') && !/token=/i.test(search) && !hash.includes('=')

const mayRun = () => isReady && !localStorage.getItem(STAFF_KEY) && isTrackable(location)
const purposes = () => [...running.keys()].flatMap(({ purpose }): Purpose[] => (purpose ? [purpose] : []))

/** Only a new document gets rid of a script. */
function unloadIfBarred(event?: Event) {
  if (purposes().every((purpose) => mayRun() && accepted.includes(purpose))) return
  event?.stopImmediatePropagation()
  location.reload()
}

function startAllowed() {
  for (const provider of mayRun() ? providers : []) {
    if (running.has(provider) || (provider.purpose && !accepted.includes(provider.purpose))) continue
    const send = provider.start(provider.id, accepted)
    running.set(provider, send)
    events.forEach(send)
  }
}

/** Sends an event to the providers that may have it. */
export function report(event: ShopEvent) {
  events.push(event)
  if (mayRun()) running.forEach((send) => send(event))
}

function choose(choice: readonly string[]) {
  accepted = choice
  unloadIfBarred()
  startAllowed()
}

let consent: Promise<() => void> | undefined
/** Reads the visitor's choice, or asks for it. Resolves to a function that opens the settings. */
export const loadConsent = () => (consent ??= import('./consent').then(({ askConsent }) => askConsent(choose)))

function showPage() {
  startAllowed()
  if (needsConsent && mayRun()) void loadConsent()
}

/** Starts to follow the visitor's pages and session. */
export async function follow(router: Router, session: Session) {
  // The console's content security policy admits no provider.
  let isConsoleDocument = isConsolePath(location.pathname)
  watch(
    session.isStaff,
    (isStaff, wasStaff) => {
      if (isStaff) localStorage.setItem(STAFF_KEY, 'true')
      else if (wasStaff) localStorage.removeItem(STAFF_KEY)
      isConsoleDocument ||= isStaff
      isReady &&= !isStaff
      unloadIfBarred()
    },
    { immediate: true, flush: 'sync' },
  )
  for (const name of ['popstate', 'hashchange', 'pageshow', 'storage']) addEventListener(name, unloadIfBarred, { capture: true })
  router.beforeEach((to) => {
    const url = new URL(location.origin + urlPrefix + to.fullPath)
    if (purposes().length === 0 || isTrackable(url)) return
    location.assign(url)
    return false
  })

  report({ name: 'page_view' })
  await Promise.all([session.restored, router.isReady()])
  isReady = !isConsoleDocument
  showPage()
  router.afterEach((to, from, failure) => {
    if (!failure && to.path !== from.path) {
      events = []
      report({ name: 'page_view' })
    }
    showPage()
  })
}
