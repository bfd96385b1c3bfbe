// An S3 server on loopback that keeps small objects in memory. The Rust tests use a real one.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { buffer } from 'node:stream/consumers'

const MODIFIED = new Date()

/** Serves the bucket `shop` to any access key. */
export async function openBucket() {
  const objects = new Map()

  function list(prefix) {
    const entries = [...objects]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, { length }]) => {
        const folder = key.slice(0, key.indexOf('/', prefix.length) + 1)
        if (folder) return `<CommonPrefixes><Prefix>${folder}</Prefix></CommonPrefixes>`
        return `<Contents><Key>${key}</Key><Size>${length}</Size><LastModified>${MODIFIED.toISOString()}</LastModified></Contents>`
      })
    return `<ListBucketResult>${[...new Set(entries)].sort().join('')}</ListBucketResult>`
  }

  function respond(method, { pathname, searchParams }, body) {
    const [, bucket, ...path] = decodeURIComponent(pathname).split('/')
    const key = path.join('/')
    if (bucket !== 'shop') return [404, '<Error><Code>NoSuchBucket</Code></Error>']
    if (!key) return [200, list(searchParams.get('prefix') ?? '')]
    if (method === 'GET') return objects.has(key) ? [200, objects.get(key)] : [404, '']
    if (method === 'PUT') objects.set(key, body)
    if (method === 'DELETE') objects.delete(key)
    return [method === 'POST' ? 501 : 200, '']
  }

  const server = createServer(async (request, response) => {
    // A change of settings interrupts uploads.
    const received = await buffer(request).catch(() => null)
    if (!received) return
    const [status, body] = respond(request.method, new URL(request.url, 'http://localhost'), received)
    response.writeHead(status, { etag: '"1"', 'last-modified': MODIFIED.toUTCString(), 'content-length': Buffer.byteLength(body) }).end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${server.address().port}`, close: () => server.close() }
}
