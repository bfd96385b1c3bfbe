const TRACE_ID_BYTES = 16
const SPAN_ID_BYTES = 8

const randomHex = (bytes: number) =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, '0')).join('')

/**
 * Starts a W3C trace. Every event that the request causes carries its id, so an admin can follow a click through all
 * services. It does not identify the user.
 */
export function newTrace(): string {
  return `00-${randomHex(TRACE_ID_BYTES)}-${randomHex(SPAN_ID_BYTES)}-01`
}
