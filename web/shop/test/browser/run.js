// Runs the browser tests: the basic tier (`basic/`), every other file with `--extended`, or the files named as arguments.
import { readdirSync, statSync } from 'node:fs'
import process, { argv, env } from 'node:process'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { fileURLToPath } from 'node:url'
import { createTemplate, startProst } from './support/shop.js'

const here = fileURLToPath(new URL('.', import.meta.url))

const FILE_TIMEOUT_MS = 20 * 60_000

/** A file keeps about half a core busy, and otherwise waits for timers and polls. */
const FILES_AT_ONCE = 4

/** These start first, and the others by size, so that the run does not end with one long file running alone. */
const SLOWEST = ['console/pages.test.js', 'storefront/pages.test.js', 'journeys/setup.test.js', 'console/staff.test.js', 'journeys/move.test.js']

const tierOf = (name) => (name.startsWith('basic/') ? 'basic' : 'extended')

function filesOf(tier) {
  const found = readdirSync(here, { recursive: true }).filter((name) => name.endsWith('.test.js'))
  found.sort((one, other) => statSync(here + other).size - statSync(here + one).size)
  return [...new Set([...SLOWEST, ...found])].filter((name) => tierOf(name) === tier).map((name) => here + name)
}

function selectedFiles(args) {
  if (args.length === 0) return filesOf('basic')
  if (args.join() === '--extended') return filesOf('extended')
  if (args.every((name) => name.endsWith('.test.js'))) return args
  console.error('Usage: npm run test:browser [-- --extended | FILE.test.js…]')
  process.exit(2)
}

/** Runs test files, prints their progress, and returns each failed test's name and file. */
async function failuresOf(files) {
  const failures = []
  const events = run({ files, concurrency: FILES_AT_ONCE, timeout: FILE_TIMEOUT_MS })
  events.on('test:fail', ({ name, file, details }) => {
    // A group fails with its tests, which are named already.
    if (details.error.failureType !== 'subtestsFailed') failures.push({ name, file })
  })
  for await (const text of events.compose(spec)) process.stdout.write(text)
  return failures
}

/** Runs files, with one shop for those that call `openShop({ shared: true })`. */
async function failuresWithSharedShop(files) {
  const { origin, prost } = await startProst()
  env.SHARED_SHOP = origin
  try {
    return await failuresOf(files)
  } finally {
    delete env.SHARED_SHOP
    await prost('reset', '--yes')
  }
}

const files = selectedFiles(argv.slice(2))
const isSharing = files.length > 1 && !env.SHOP
const deleteTemplate = isSharing ? await createTemplate() : undefined
const failures = await (isSharing ? failuresWithSharedShop(files) : failuresOf(files)).finally(deleteTemplate)
process.exitCode = failures.length > 0 ? 1 : 0
