import type { CombinedError } from '@urql/core'

const LIMITS = ['TOO_MANY_GUESTS', 'TOO_MANY_DECLINED_PAYMENTS', 'TOO_MANY_GIFT_CARD_ATTEMPTS', 'RATE_LIMITED']

/** The limit that refused a request, if one did, and the seconds until a retry. */
export function limitOf(fault: CombinedError | undefined) {
  const found = fault?.graphQLErrors.find(({ extensions }) => LIMITS.includes(String(extensions.code)))?.extensions
  return found && { code: String(found.code), seconds: Number(found.retryAfter ?? 60) }
}

/** A wait in words, rounded up, such as "in 5 minutes". */
export function waitText(seconds: number, locale: string): string {
  const words = new Intl.RelativeTimeFormat(locale)
  if (seconds < 60) return words.format(seconds, 'second')
  return seconds < 7_200 ? words.format(Math.ceil(seconds / 60), 'minute') : words.format(Math.ceil(seconds / 3_600), 'hour')
}
