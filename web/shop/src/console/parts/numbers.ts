import { digitsOfCurrency, fromMinor, toMinor } from '@/ui/money'

// Parsers for typed numbers. Each returns null if the text is invalid or negative.

const PERCENT_DIGITS = 3
const HIGHEST_PERCENT = 100n * 10n ** BigInt(PERCENT_DIGITS)

export function readPercent(text: string): string | null {
  const percent = toMinor(text, PERCENT_DIGITS)
  return percent !== null && percent >= 0n && percent <= HIGHEST_PERCENT ? fromMinor(percent, PERCENT_DIGITS) : null
}

export function readMoney(text: string, currencyCode: string) {
  const digits = digitsOfCurrency(currencyCode)
  const minor = toMinor(text, digits)
  return minor === null || minor < 0n ? null : { amount: fromMinor(minor, digits), currencyCode }
}

export function readInteger(text: string, min: number, max: number): number | null {
  const value = /^-?\d+$/.test(text.trim()) ? Number(text) : NaN
  return value >= min && value <= max ? value : null
}

/** A decimal number as the page's language types it. */
export const typedIn = (locale: string, decimal = '') => (locale === 'de' ? decimal.replace('.', ',') : decimal)
