// The development server. It bundles the pages on each load, and proxies the shop so that the session cookie works.
import { readFile } from 'node:fs/promises'
import http from 'node:http'
import https from 'node:https'
import { env } from 'node:process'
import { fileURLToPath } from 'node:url'
import { context } from 'esbuild'

const { SHOP = 'http://127.0.0.1:8080', PORT = '3000' } = env
const shop = new URL(SHOP)
const OWN_ORIGINS = [`http://127.0.0.1:${PORT}`, `http://localhost:${PORT}`]
const SHOP_PATHS = /^\/(graphql|images|pictures|downloads|test-payments|unsubscribe)([/?]|$)/

const file = (name: string) => fileURLToPath(new URL(name, import.meta.url))
const bundler = await context({ entryPoints: [file('main.ts')], bundle: true, format: 'esm', sourcemap: 'inline', write: false })

function proxy(request: http.IncomingMessage, response: http.ServerResponse) {
  const headers = { ...request.headers, host: shop.host }
  // The shop accepts its cookie only if Origin matches Host. Other sites' requests keep their Origin, and get no session.
  if (OWN_ORIGINS.includes(headers.origin ?? '')) headers.origin = shop.origin
  const upstream = (shop.protocol === 'https:' ? https : http).request(shop, { path: request.url, method: request.method, headers })
  upstream.on('response', (reply) => reply.on('error', () => response.destroy()).pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)))
  upstream.on('error', (error) => {
    if (response.headersSent) response.destroy()
    else response.writeHead(502).end(JSON.stringify({ errors: [{ message: `Cannot reach the shop at ${shop.origin}: ${error.message}` }] }))
  })
  request.pipe(upstream)
}

async function asset(path?: string) {
  if (path === '/main.js') return { type: 'text/javascript', body: (await bundler.rebuild()).outputFiles[0]?.contents }
  if (path === '/style.css') return { type: 'text/css', body: await readFile(file('style.css')) }
  return { type: 'text/html', body: await readFile(file('index.html')) }
}

const server = http.createServer((request, response) => {
  if (SHOP_PATHS.test(request.url ?? '')) return proxy(request, response)
  asset(request.url).then(
    ({ type, body }) => response.writeHead(200, { 'Content-Type': type }).end(body),
    (error) => response.writeHead(500).end(String(error)),
  )
})
server.listen(Number(PORT), '127.0.0.1', () => console.log(`listening on http://127.0.0.1:${PORT}`))
