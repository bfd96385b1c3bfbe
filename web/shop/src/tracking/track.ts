import type * as Events from './events'

/** The providers' ids, which the gateway writes: gateway/site/src/page.rs. */
export const { tagAnalytics, tagAds, tagMeta, tagPlausible } = document.documentElement.dataset

/** Plausible needs none, because it gets no cookie and runs no script. */
export const needsConsent = Boolean(tagAnalytics ?? tagAds ?? tagMeta)

/** Reports an event. A shop without tags loads no code for it, and a failure never reaches the shopper. */
export function track(report: (events: typeof Events) => unknown) {
  // A frame is a preview in the console.
  if ((needsConsent || tagPlausible) && window.parent === window) import('./events').then(report).catch(console.warn)
}
