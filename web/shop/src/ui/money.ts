/** Exact money arithmetic on minor units. Inputs and results are decimal strings, never floats. */

const AMOUNT = /^(-?\d{1,15})(?:[.,](\d{1,8}))?$/

/** A currency's decimal places, read from an amount that the server sent. */
export const digitsOf = (amount: string) => amount.split('.')[1]?.length ?? 0

/** Currencies without two decimal places in ISO 4217, which the services use. Browsers' own lists differ. */
const UNDIVIDED = 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF'.split(' ')
const IN_THOUSANDTHS = 'BHD IQD JOD KWD LYD OMR TND'.split(' ')

/** A currency's decimal places, if no amount is available. */
export function digitsOfCurrency(code: string): number {
  if (UNDIVIDED.includes(code)) return 0
  return IN_THOUSANDTHS.includes(code) ? 3 : 2
}

/** Whether an amount is zero. */
export const isZero = (amount: string) => !/[1-9]/.test(amount)

/** Null if the text is not an amount, or has too many decimal places. */
export function toMinor(amount: string, digits: number): bigint | null {
  const [, whole, fraction = ''] = AMOUNT.exec(amount.trim()) ?? []
  if (whole === undefined || fraction.length > digits) return null
  return BigInt(whole + fraction.padEnd(digits, '0'))
}

export function fromMinor(minor: bigint, digits: number): string {
  if (digits === 0) return String(minor)
  const sign = minor < 0n ? '-' : ''
  const text = String(minor < 0n ? -minor : minor).padStart(digits + 1, '0')
  return `${sign}${text.slice(0, -digits)}.${text.slice(-digits)}`
}

/** Sums amounts of one currency. */
export function sumOf(amounts: readonly string[]): string {
  const digits = Math.max(0, ...amounts.map(digitsOf))
  return fromMinor(amounts.reduce((sum, amount) => sum + (toMinor(amount, digits) ?? 0n), 0n), digits)
}

/** What is left of `amount` after `taken`, never below zero. */
export function remaining(amount: string, taken: string): string {
  const digits = Math.max(digitsOf(amount), digitsOf(taken))
  const left = (toMinor(amount, digits) ?? 0n) - (toMinor(taken, digits) ?? 0n)
  return fromMinor(left > 0n ? left : 0n, digits)
}

/** Parses a typed amount into the server's format; null if it is invalid, not positive or above `limit`. */
export function parseAmount(text: string, limit: string): string | null {
  const digits = digitsOf(limit)
  const minor = toMinor(text, digits)
  if (minor === null || minor <= 0n || minor > (toMinor(limit, digits) ?? 0n)) return null
  return fromMinor(minor, digits)
}
