// The Stripe double of the Rust tests (crates/testkit/src/stripe.py), on loopback.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { env } from 'node:process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const PROGRAM = fileURLToPath(new URL('../../../../../crates/testkit/src/stripe.py', import.meta.url))
const VERSION = '1.15.10'
const WEBHOOK_SECRET = 'whsec_of_the_tests'

/** Returns the folder of localstripe: the one that the Rust tests installed, or else one below node_modules. */
async function localstripe() {
  const own = fileURLToPath(new URL('../../../node_modules/.cache', import.meta.url))
  const caches = ['/var/cache/prost', join(env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'prost'), own]
  const folders = caches.map((cache) => join(cache, `localstripe-${VERSION}`))
  const found = folders.find((folder) => existsSync(folder))
  if (found) return found
  const folder = folders.at(-1)
  await mkdir(dirname(folder), { recursive: true })
  const staging = await mkdtemp(`${folder}-`)
  await promisify(execFile)('python3', ['-m', 'pip', 'install', '--quiet', '--target', staging, `localstripe==${VERSION}`])
  // Another test file may have finished first.
  await rename(staging, folder).catch(() => rm(staging, { recursive: true }))
  return folder
}

/**
 * Starts the double. `env` holds the settings of a shop that uses it. Its pay page has the buttons "Pay" and "Decline" and
 * the link "Back". It sends no webhooks until `sendWebhooksTo(origin)` names the shop.
 */
export async function openStripe() {
  const child = spawn('python3', [PROGRAM], { env: { ...env, PYTHONPATH: await localstripe() }, stdio: ['pipe', 'pipe', 'inherit'] })
  const lines = createInterface({ input: child.stdout })
  const [port] = await Promise.race([once(lines, 'line'), once(lines, 'close')])
  if (!port) throw new Error('the Stripe double ended at once')
  const url = `http://127.0.0.1:${port}`
  return {
    env: { STRIPE_SECRET_KEY: 'sk_test_of_the_tests', STRIPE_WEBHOOK_SECRET: WEBHOOK_SECRET, STRIPE_API_BASE: url },
    async sendWebhooksTo(origin) {
      const body = new URLSearchParams({ url: `${origin}/webhooks/stripe`, secret: WEBHOOK_SECRET })
      const response = await fetch(`${url}/_config/webhooks/shop`, { method: 'POST', body })
      if (!response.ok) throw new Error(`the Stripe double refused the webhook: ${response.status}`)
    },
    close: () => void child.kill(),
  }
}
