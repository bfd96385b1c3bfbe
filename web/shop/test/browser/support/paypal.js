// The PayPal double of the Rust tests (crates/testkit/src/paypal.py), on loopback.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

const PROGRAM = fileURLToPath(new URL('../../../../../crates/testkit/src/paypal.py', import.meta.url))

/** Starts the double. `env` holds the settings of a shop that uses it, without webhooks. Its page has the button "Pay". */
export async function openPayPal() {
  const child = spawn('python3', [PROGRAM], { stdio: ['pipe', 'pipe', 'inherit'] })
  const lines = createInterface({ input: child.stdout })
  const [port] = await Promise.race([once(lines, 'line'), once(lines, 'close')])
  if (!port) throw new Error('the PayPal double ended at once')
  const url = `http://127.0.0.1:${port}`
  return {
    url,
    env: { PAYPAL_CLIENT_ID: 'client_of_the_tests', PAYPAL_CLIENT_SECRET: 'secret_of_the_tests', PAYPAL_API_BASE: url },
    /** What PayPal has captured and not refunded. */
    async netCents() {
      const response = await fetch(`${url}/_config/books`, { method: 'POST', body: new URLSearchParams() })
      return (await response.json()).net
    },
    close: () => void child.kill(),
  }
}
