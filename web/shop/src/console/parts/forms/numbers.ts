import { digitsOfCurrency, fromMinor, isZero, toMinor } from '@/ui/money'

// Parsers for typed numbers. Each returns null if the text is invalid or negative.

export function readPercent(text: string, digits = 3): string | null {
  const percent = toMinor(text, digits)
  return percent !== null && percent >= 0n && percent <= 100n * 10n ** BigInt(digits) ? fromMinor(percent, digits) : null
}

export const readTaxRate = (text: string) => readPercent(text, 4)

export function readMoney(text: string, currencyCode: string) {
  const digits = digitsOfCurrency(currencyCode)
  const minor = toMinor(text, digits)
  return minor === null || minor < 0n ? null : { amount: fromMinor(minor, digits), currencyCode }
}

export function readPositiveMoney(text: string, currencyCode: string) {
  const money = readMoney(text, currencyCode)
  return money && !isZero(money.amount) ? money : null
}

export function readInteger(text: string, min: number, max: number): number | null {
  const value = /^-?\d+$/.test(text.trim()) ? Number(text) : NaN
  return value >= min && value <= max ? value : null
}

/** A decimal number as the page's language types it. */
export const typedIn = (locale: string, decimal = '') => (locale === 'de' ? decimal.replace('.', ',') : decimal)
