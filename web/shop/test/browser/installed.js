// Checks an installed binary, outside CI: without Rust or Node, it opens an empty shop, imports a catalogue and sells from it.
//
//   CHROMIUM=path/to/chromium node web/shop/test/browser/installed.js path/to/bin/prost
import assert from 'node:assert/strict'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { argv, chdir, env, exit } from 'node:process'
import { becomeCustomer, enterDetails } from '../shopper.js'

const CATALOGUE = `Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Variant Inventory Tracker,Variant Inventory Qty,Status,Published
mug,Enamel mug,Title,Default Title,MUG,12.00,shopify,20,active,true
`
const BUILD_TOOLS = /^(cargo|rust|node|npm|npx|corepack)/

/** Fills a folder with links to the system's programs, except for Rust and Node. */
function linkSystemPrograms(bin) {
  mkdirSync(bin)
  const programs = ['/bin', '/sbin', '/usr/bin', '/usr/sbin'].filter(existsSync).flatMap((from) => readdirSync(from).map((name) => [name, from]))
  for (const [name, from] of new Map(programs)) if (!BUILD_TOOLS.test(name)) symlinkSync(join(from, name), join(bin, name))
}

async function checkBinary({ prost, origin }) {
  const { stdout: version } = await prost('--version')
  assert.match(version, /^prost \S+ \([0-9a-f]{7,}(-dirty)?\)/)
  assert.doesNotMatch((await prost('--help')).stdout, /\.\/prost/)
  // A plain debug build would serve the pages too, but from its source folder.
  const binary = readFileSync(env.PROST)
  for (const path of ['/console', '/graphiql']) {
    const response = await globalThis.fetch(origin + path, { headers: { Accept: 'text/html' } })
    const script = (await response.text()).match(/src="[^"]*\/assets\/([^"/]+\.js)"/)?.[1]
    assert.ok(script && binary.includes(script), `${path} is not embedded in the binary`)
  }
  return version.trim()
}

async function buyMug({ page, complaints, leave }) {
  await becomeCustomer(page)
  await page.goto('/products')
  await page.getByRole('link', { name: 'Enamel mug' }).first().click()
  await page.getByRole('heading', { level: 1, name: 'Enamel mug' }).waitFor()
  const added = page.waitForResponse((response) => response.request().postData()?.includes('addToCart') ?? false)
  await page.getByRole('button', { name: 'Add to cart' }).first().click()
  await added
  await page.goto('/checkout')
  await page.getByRole('heading', { level: 1, name: 'Checkout' }).waitFor()
  await enterDetails(page)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
}

if (argv.length !== 3 || !existsSync(argv[2])) {
  console.error('Usage: node installed.js PATH_TO_PROST')
  exit(2)
}
// shop.js reads PROST when it is loaded.
env.PROST = resolve(argv[2])
const { openShop, visitor } = await import('./support/shop.js')

const folder = mkdtempSync(join(tmpdir(), 'prost-installed-'))
// Under root, PostgreSQL runs as another user, who needs the linked programs too.
chmodSync(folder, 0o755)
let shop
try {
  chdir(folder)
  linkSystemPrograms('bin')
  writeFileSync('products.csv', CATALOGUE)
  shop = await openShop({ empty: true, settings: { PATH: join(folder, 'bin') } })
  const version = await checkBinary(shop)
  await shop.prost('import', '--yes', 'products.csv')
  await buyMug(await visitor(shop))
  console.log(`${version} imported a catalogue and confirmed an order.`)
} finally {
  await shop?.close()
  rmSync(folder, { recursive: true })
}
