// The downloads of a first visit.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { get } from 'node:http'
import { buffer } from 'node:stream/consumers'

export const FIRST_VISIT_BYTES = 150_000

/** The bytes that the gateway sends for these files to a browser that accepts only gzip, as over plain HTTP. */
export async function downloadSize(urls) {
  const sizeOf = async (url) => {
    const [response] = await once(get(url, { headers: { 'Accept-Encoding': 'gzip' }, agent: false }), 'response')
    assert.equal(response.statusCode, 200, url)
    return (await buffer(response)).length
  }
  return (await Promise.all(urls.map(sizeOf))).reduce((sum, size) => sum + size, 0)
}
