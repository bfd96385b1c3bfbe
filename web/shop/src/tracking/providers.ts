import { tagAds, tagAnalytics, tagMeta, tagPlausible } from './track'

export type Purpose = 'analytics' | 'marketing'

/** The standard events by their names at Google, with those at Meta and Plausible. */
const NAMES = {
  page_view: ['PageView', 'pageview'],
  view_item: ['ViewContent', 'View Product'],
  add_to_cart: ['AddToCart', 'Add to Cart'],
  begin_checkout: ['InitiateCheckout', 'Begin Checkout'],
  add_payment_info: ['AddPaymentInfo', 'Add Payment Info'],
  purchase: ['Purchase', 'Purchase'],
}

/** An event, with the parameters of Google Analytics. */
export interface ShopEvent {
  name: keyof typeof NAMES
  currency?: string
  value?: number
  transaction_id?: string
  tax?: number
  shipping?: number
  items?: { item_id: string; item_name: string; price: number; quantity: number }[]
}

type Command = (...parts: unknown[]) => void
export type Send = (event: ShopEvent) => void

const dataLayer: unknown[] = []
const loadScript = (src: string) => document.head.append(Object.assign(document.createElement('script'), { src }))

const gtag: Command = function () {
  // eslint-disable-next-line prefer-rest-params -- Google's script ignores arrays.
  dataLayer.push(arguments)
}

function consentMode(accepted: readonly string[]) {
  const [analytics_storage, ads] = ['analytics', 'marketing'].map((purpose) => (accepted.includes(purpose) ? 'granted' : 'denied'))
  return { analytics_storage, ad_storage: ads, ad_user_data: ads, ad_personalization: ads }
}

/** Uses Consent Mode v2. Google's script counts page views itself, from the browser's history. */
function google(id: string, accepted: readonly string[]): Send {
  if (dataLayer.length === 0) {
    Object.assign(window, { dataLayer })
    gtag('consent', 'default', consentMode([]))
    gtag('js', new Date())
    loadScript(`https://www.googletagmanager.com/gtag/js?id=${id}`)
  }
  gtag('consent', 'update', consentMode(accepted))
  // A payment page must not get the credit for the sale.
  gtag('config', id, location.pathname.includes('/orders/') ? { ignore_referrer: true } : {})
  return ({ name, ...details }) => name === 'page_view' || gtag('event', name, { ...details, send_to: id })
}

function googleAds(conversion: string, accepted: readonly string[]): Send {
  const [id = '', label] = conversion.split('/')
  const send = google(id, accepted)
  return (event) => {
    const { name, value, currency, transaction_id } = event
    if (name === 'purchase' && label) gtag('event', 'conversion', { send_to: conversion, value, currency, transaction_id })
    else send(event)
  }
}

function meta(id: string): Send {
  const queue: unknown[] = []
  const fbq: Command & { callMethod?: Command } = (...parts) => (fbq.callMethod ? fbq.callMethod(...parts) : queue.push(parts))
  Object.assign(fbq, { queue, push: fbq, loaded: true, version: '2.0', disablePushState: true, allowDuplicatePageViews: true })
  Object.assign(window, { fbq, _fbq: fbq })
  loadScript('https://connect.facebook.net/en_US/fbevents.js')
  // Otherwise the pixel also reports the buttons that are pressed.
  fbq('set', 'autoConfig', false, id)
  fbq('init', id)
  return ({ name, value, currency, items, transaction_id }) => {
    const contents = items?.map(({ item_id, quantity }) => ({ id: item_id, quantity }))
    fbq('track', NAMES[name][0], contents ? { value, currency, contents, content_type: 'product' } : {}, { eventID: transaction_id })
  }
}

function plausible(domain: string): Send {
  return ({ name, value, currency }) => {
    const revenue = name === 'purchase' ? { amount: value, currency } : undefined
    const url = location.href.replace(/\/orders\/.*/, '/orders/order')
    // These come with the page. As interactions, they would keep its visits from counting as bounces.
    const interactive = name !== 'view_item' && name !== 'begin_checkout'
    const body = JSON.stringify({ name: NAMES[name][1], domain, url, referrer: document.referrer, revenue, interactive })
    fetch('https://plausible.io/api/event', { method: 'POST', keepalive: true, body }).catch(console.warn)
  }
}

const ALL: { name: string; id?: string; purpose?: Purpose; start: typeof google }[] = [
  { name: 'Google Analytics', id: tagAnalytics, purpose: 'analytics', start: google },
  { name: 'Google Ads', id: tagAds, purpose: 'marketing', start: googleAds },
  { name: 'Meta', id: tagMeta, purpose: 'marketing', start: meta },
  { name: 'Plausible', id: tagPlausible, start: plausible },
]

/** The providers in use. Those with a purpose need consent to it, and run a script. */
export const providers = ALL.flatMap(({ id, ...provider }, index) => (id ? { ...provider, id, bit: 1 << index } : []))
