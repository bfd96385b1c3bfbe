// Test shops, and a Chromium to visit them.
//
//   PROST=path/to/prost CHROMIUM=path/to/chromium npm run test:browser
//
// With SHOP=http://… the tests visit that shop instead, and do not delete it.
import { execFile } from 'node:child_process'
import { randomInt, randomUUID } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { env } from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { started, trackRequests } from './settled.js'

// An import would first scan the megabytes of Playwright's CommonJS bundle for exports, in every test process.
const { chromium } = createRequire(import.meta.url)('playwright-core')

const binary = env.PROST ?? fileURLToPath(new URL('../../../../../target/debug/prost', import.meta.url))
const run = promisify(execFile)

const reachableHosts = ['127.0.0.1', 'localhost', ...(env.SHOP ? [new URL(env.SHOP).hostname] : [])]

/** Chromium flags that block every host but loopback and `SHOP`: product data may link to images on other hosts. */
export const LOOPBACK_ONLY = [
  `--host-resolver-rules=MAP * ~NOTFOUND, ${reachableHosts.map((host) => `EXCLUDE ${host}`).join(', ')}`,
  // A proxy would resolve host names itself.
  '--no-proxy-server',
]

/** A test's pages live for seconds, too short for optimising compilers and eager garbage collection to pay off. */
const SHORT_LIVED = [
  '--js-flags=--max-optimized-bytecode-size=0 --no-maglev',
  '--single-threaded-gc --min-semi-space-size=64 --initial-old-space-size=512 --no-flush-bytecode --no-memory-reducer',
  '--no-incremental-marking --no-concurrent-sparkplug --no-compact',
].join(' ')

/** Replaces Playwright's list, so it repeats its screenshot feature. The last one keeps a tab's frame across page loads. */
const FEATURES = 'NetworkServiceInProcess2,CDPScreenshotNewSurface,RenderDocument:level/crashed-frame'

/** Saves two processes, and their messages for each request and frame. */
const IN_PROCESS = ['--in-process-gpu', '--disable-software-rasterizer', `--enable-features=${FEATURES}`]

const CHROMIUM = {
  executablePath: env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--disable-background-networking', SHORT_LIVED, ...IN_PROCESS, ...LOOPBACK_ONLY],
}

export const DEVICES = {
  desktop: { viewport: { width: 1360, height: 900 } },
  phone: { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
}

/** The timeout of every browser action. It is generous, for a busy machine. */
const LONGEST_WAIT_MS = 60_000

export const PHONE = { device: 'phone', theme: 'dark' }

/** Whether to test every combination instead of a sample. CONTRIBUTING.md lists what that adds. */
export const IS_EXHAUSTIVE = env.EXHAUSTIVE === 'true'

/** Each device and each theme once. Few defects depend on a particular combination. */
export const LOOKS = [{ device: 'desktop', theme: 'light' }, PHONE]

/** The cases of a matrix to run: all in an exhaustive run, and otherwise those at these indexes. */
export const sample = (cases, ...indexes) => cases.filter((_, index) => IS_EXHAUSTIVE || indexes.includes(index))

const DEFAULT_SETTINGS = {
  // Tests start their receivers on loopback.
  WEBHOOKS_ALLOW_PRIVATE: 'true',
  // Keeps VAT ID checks from the EU's service.
  CART_VIES_URL: 'none:',
  // Keeps a key that a test enters from the real provider.
  CONSOLE_CONNECTIONS: 'off',
  // Test shops may be on a small disk in memory.
  PROBLEMS_DISK_MIN_MB: '1',
  // Hashing has a low priority, and the tests keep every core busy.
  BCRYPT_WAIT_S: '60',
  // Each connection is a process that has to load the schema and plan its statements.
  DATABASE_POOL_MAX: '4',
  DATABASE_POOL_WARM: '1',
}

/** The environment without the developer's own providers, mail server, buckets and alert URL. */
const inherited = () => Object.fromEntries(Object.entries(env).filter(([name]) => !/^(STRIPE|PAYPAL|SMTP|MAIL|AWS|BACKUP|IMAGES|ALERT)_/.test(name)))

/** Starts a shop with extra settings, which may be a function of `{ origin }`. `prost('reset', '--yes')` deletes it. */
export async function startProst(settings = {}, { empty = false } = {}) {
  const dataDir = join(env.SHOPS_DIR ?? tmpdir(), `shop-${randomUUID()}`)
  const port = await reservePorts()
  const origin = `http://127.0.0.1:${port}`
  const extra = typeof settings === 'function' ? settings({ origin }) : settings
  const prost = (...args) => run(binary, ['--data-dir', dataDir, ...args], { env: { ...inherited(), ...DEFAULT_SETTINGS, ...extra } })
  if (env.SHOP_TEMPLATE && !empty) await copyTemplate(dataDir, port + SERVICE_PORTS)
  await prost('up', '--detach', '--port', String(port), ...(empty ? ['--no-seed'] : []))
  return { prost, origin, dataDir }
}

const SERVICE_PORTS = 7
const serverFile = (dataDir) => join(dataDir, 'postgres/server.json')

/**
 * Creates a stopped demo shop for `startProst` to copy, in this process and its children. That saves each shop its
 * migrations and demo data. Returns the function that deletes it.
 */
export async function createTemplate() {
  const { prost, dataDir } = await startProst()
  // A copy changes too little to need autovacuum, after which every connection would plan its statements again.
  await prost('psql', '--', '--command=VACUUM ANALYZE', '--command=ALTER SYSTEM SET autovacuum = off')
  await prost('down')
  // Under root, the data is elsewhere if PostgreSQL's user cannot enter the folder. Each shop then creates its own.
  const { data } = JSON.parse(await readFile(serverFile(dataDir)))
  if (data.startsWith(dataDir)) env.SHOP_TEMPLATE = dataDir
  return () => {
    delete env.SHOP_TEMPLATE
    return prost('reset', '--yes')
  }
}

async function copyTemplate(dataDir, postgresPort) {
  // Unlike Node's copy, this keeps the files' owner.
  await run('cp', ['-a', env.SHOP_TEMPLATE, dataDir])
  await writeFile(serverFile(dataDir), JSON.stringify({ port: postgresPort, data: join(dataDir, 'postgres/data') }))
}

/**
 * Opens a shop and a browser. The binary serves the application that it was built with.
 *
 * With `shared`, a full run reuses the shop that run.js started. Other files use it at the same time, so the tests may add
 * their own customers, carts and orders, but must not change products, stock levels or settings, or count all orders.
 * With `empty`, the shop has no demo data and no admin.
 */
export async function openShop({ shared = false, empty = false, settings } = {}) {
  const running = settings || empty ? undefined : (env.SHOP ?? (shared ? env.SHARED_SHOP : undefined))
  const { origin, prost } = running ? { origin: running } : await startProst(settings, { empty })
  const reset = () => prost?.('reset', '--yes')
  try {
    const browser = await chromium.launch(CHROMIUM)
    return { origin, prost, browser, idleTabs: new Map(), close: () => browser.close().finally(reset) }
  } catch (error) {
    await reset()
    throw error
  }
}

/**
 * A tab without cookies or storage. `complaints` collects errors, content security policy violations and requests to
 * other origins.
 *
 * After `leave`, the next visitor reuses the tab, whose process has the app cached and compiled. A `fresh` tab is used
 * once: for an empty cache, and for init scripts and WebSocket routes, which cannot be removed.
 */
export async function visitor(shop, { device = 'desktop', theme = 'light', locale = 'en-GB', motion = 'reduce', fresh = false } = {}) {
  const kind = `${device} ${locale}`
  const page = (!fresh && shop.idleTabs.get(kind)?.pop()) || (await openTab(shop, { ...DEVICES[device], locale }))
  await page.emulateMedia({ colorScheme: theme, reducedMotion: motion })
  const complaints = []
  const listeners = Object.entries({
    console: (message) => message.type() === 'error' && complaints.push(message.text().slice(0, 300)),
    pageerror: (error) => complaints.push(error.message),
    request: (request) => {
      const url = new URL(request.url())
      if (!['data:', 'blob:'].includes(url.protocol) && url.host !== new URL(shop.origin).host) complaints.push(`asked for ${url}`)
    },
  })
  for (const [event, listener] of listeners) page.on(event, listener)

  async function leave() {
    for (const [event, listener] of listeners) page.off(event, listener)
    if (fresh) return page.context().close()
    await resetTab(page, DEVICES[device])
    shop.idleTabs.set(kind, [...(shop.idleTabs.get(kind) ?? []), page])
  }
  return { page, context: page.context(), complaints, leave }
}

async function openTab({ browser, origin }, options) {
  const context = await browser.newContext({ ...options, baseURL: origin })
  context.setDefaultTimeout(LONGEST_WAIT_MS)
  const page = await context.newPage()
  trackRequests(page)
  // Tests mean the app. Those of the first screen pass `waitUntil`.
  const [goto, reload] = [page.goto.bind(page), page.reload.bind(page)]
  const untilStarted = async (loading, options) => (await Promise.all([loading, loading.then(() => options?.waitUntil || started(page))]))[0]
  page.goto = (url, options) => untilStarted(goto(url, options), options)
  page.reload = (options) => untilStarted(reload(options), options)
  return page
}

async function resetTab(page, { viewport }) {
  for (const other of page.context().pages()) if (other !== page) await other.close()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
  // A document of the same origin stops the app, and keeps the process.
  await page.goto('/robots.txt')
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()))
  await Promise.all([page.context().clearCookies(), page.setViewportSize(viewport), page.mouse.move(0, 0)])
}

/** Resolves to a server on the port, or to null if the port is in use. It does not keep the process alive. */
function listen(port) {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref()
    server.once('error', () => resolve(null))
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}

async function isFree(port) {
  const server = await listen(port)
  if (server) await new Promise((resolve) => server.close(resolve))
  return server !== null
}

/**
 * The range and block size of crates/testkit/src/ports.rs, so that both honour the same locks. It is below the ports
 * that a shop picks for its servers (from 20,000) and those of outgoing connections (from 32,768).
 */
const PORTS = { from: 10_000, to: 20_000, block: 10 }

/**
 * Reserves nine consecutive free ports until this process ends, and returns the first. A shop binds them only seconds
 * later, so a listener on the port before them is the lock that keeps other test processes from using or probing them.
 */
export async function reservePorts() {
  const blocks = (PORTS.to - PORTS.from) / PORTS.block
  // A random start avoids the ports of a shop whose test process was killed while it was starting.
  const begin = randomInt(blocks)
  for (let block = 0; block < blocks; block++) {
    const lockPort = PORTS.from + ((begin + block) % blocks) * PORTS.block
    const lock = await listen(lockPort)
    if (!lock) continue
    const ports = Array.from({ length: PORTS.block - 1 }, (_, offset) => lockPort + 1 + offset)
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return ports[0]
    lock.close()
  }
  throw new Error(`no block of ${PORTS.block} free ports between ${PORTS.from} and ${PORTS.to}`)
}
