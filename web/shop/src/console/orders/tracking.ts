/** Tracking details, as typed. */
export interface TrackingForm {
  carrier: string
  number: string
  url: string
}

export const isLink = (url: string) => /^(https:\/\/\S+)?$/.test(url.trim())

/** The tracking input: null if the fields are empty, and undefined while they are incomplete or invalid. */
export function parseTracking(typed: TrackingForm) {
  const [carrier, number, url] = [typed.carrier.trim(), typed.number.trim(), typed.url.trim()]
  if (!carrier && !number && !url) return null
  return carrier && number && isLink(url) ? { carrier, number, url: url || null } : undefined
}
