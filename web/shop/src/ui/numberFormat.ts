const formats = new Map<string, Intl.NumberFormat>()

/** A cached number format, because creating one is slow. */
export function numberFormat(region: string, options: Intl.NumberFormatOptions = {}) {
  const key = region + JSON.stringify(options)
  const format = formats.get(key) ?? new Intl.NumberFormat(region, options)
  formats.set(key, format)
  return format
}

/**
 * The locale for a language in a shop that has set none. English follows the currency's country, the first two letters of
 * its code, so that a shop in US dollars shows "$29.00".
 */
export function regionOf(language: string, currency = 'EUR') {
  if (language === 'de') return 'de-DE'
  if (language !== 'en') return language
  return currency === 'EUR' ? 'en-IE' : `en-${currency.slice(0, 2)}`
}
