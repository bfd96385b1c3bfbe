import type { Shop } from '@/shop/useShop'

/** All countries and territories that an address can have: ISO 3166-1, Ascension, Tristan da Cunha and Kosovo. */
export const WORLD = (
  'AC AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ ' +
  'CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR ' +
  'GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP ' +
  'KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT ' +
  'MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW ' +
  'SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TA TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ ' +
  'UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW'
).split(' ')

/** A stored order or shipping zone may have `UK` for `GB`. */
export const standardCode = (code: string) => (code === 'UK' ? 'GB' : code)

/** The shop's own country: the seller's, or else that of its locale or currency. Germany if none names one. */
export function homeCountry({ seller, locale, currency }: Pick<Shop, 'seller' | 'locale' | 'currency'>): string {
  const hints = [seller.countryCode, locale && new Intl.Locale(locale).maximize().region, currency.slice(0, 2)]
  return hints.find((hint) => hint && WORLD.includes(hint)) ?? 'DE'
}

/** Countries to choose from, by their names in a language. */
export function countryOptions(codes: readonly string[], locale: string) {
  const names = new Intl.DisplayNames(locale, { type: 'region' })
  return codes
    .map((code) => ({ value: code, text: names.of(code) ?? code }))
    .sort((one, other) => one.text.localeCompare(other.text, locale))
}
