// Loyalty points: earned from a webhook, shown in two panels, and spent as a discount.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { env } from 'node:process'
import { text } from 'node:stream/consumers'
import { Webhook, WebhookVerificationError } from 'standardwebhooks'

const CURRENCY = 'EUR'
const CENTS_PER_POINT = 5
const MIN_POINTS = 100
const MAX_REQUEST_BYTES = 1_000_000

type Money = { amount: string; currency: string }
type Order = {
  id: string
  status: string
  version: number
  customer?: { id: string } | null
  current: { total: Money }
  appDiscounts?: { id: string; key: string | null; currentAmount: Money }[]
}
type Call = { type: string; data: { currencyCode?: string; language: string; key: string; customer: { id: string | null } | null } }
/** Each order and each bonus has one entry, so a repeated request changes nothing. */
type Account = { redemptions: number; entries: Record<string, { points: number; version: number }> }

if (!env.APP_SECRET || !env.WEBHOOK_SECRET) throw new Error("Set APP_SECRET and WEBHOOK_SECRET to the app's and the webhook's secret")
const [appSignatures, webhookSignatures] = [new Webhook(env.APP_SECRET), new Webhook(env.WEBHOOK_SECRET)]
const port = Number(env.PORT ?? 4400)
const file = env.POINTS_FILE ?? 'points.json'
const accounts = new Map<string, Account>(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : [])

const accountOf = (id: string): Account => accounts.get(id) ?? { redemptions: 0, entries: {} }
const balanceOf = (id: string) => Object.values(accountOf(id).entries).reduce((sum, { points }) => sum + points, 0)
const cents = ({ amount }: Money) => Number(amount.replace('.', ''))
const worthOf = (points: number) => ((points * CENTS_PER_POINT) / 100).toFixed(2)

function save(id: string, account: Account) {
  accounts.set(id, account)
  writeFileSync(`${file}.new`, JSON.stringify([...accounts]), { flush: true })
  renameSync(`${file}.new`, file)
}

/** Sets an order's points from its present state, so refunds, edits and cancellations need no rules of their own. */
function recordOrder({ id, status, version, customer, current, appDiscounts }: Order) {
  if (!customer || current.total.currency !== CURRENCY) return
  const account = accountOf(customer.id)
  if (version < (account.entries[id]?.version ?? 0)) return
  let points = 0
  if (['CONFIRMED', 'SHIPPED', 'DELIVERED'].includes(status)) {
    points = Math.floor(cents(current.total) / 100)
    const spent = appDiscounts?.find((discount) => discount.id === 'points' && discount.key?.startsWith(`${customer.id}:`))
    if (spent?.key) {
      points -= Math.ceil(cents(spent.currentAmount) / CENTS_PER_POINT)
      // The key changes together with the balance. Until then, the shop lets no second order use it.
      account.redemptions = Math.max(account.redemptions, Number(spent.key.split(':')[1]) + 1)
    }
  }
  account.entries[id] = { points, version }
  save(customer.id, account)
}

function respond({ type, data }: Call) {
  const id = data.customer?.id
  const points = id ? balanceOf(id) : 0
  const say = (english: string, german: string) => (data.language === 'de' ? german : english)
  const title = say('Loyalty points', 'Treuepunkte')
  switch (type) {
    case 'discounts.list': {
      if (!id || points < MIN_POINTS || data.currencyCode !== CURRENCY) return { discounts: [] }
      const amount = { amount: worthOf(points), currencyCode: CURRENCY }
      return { discounts: [{ id: 'points', name: title, amount, key: `${id}:${accountOf(id).redemptions}` }] }
    }
    case 'panel.list':
      return {
        panels: ['customer', 'account'].map((place) => ({ place, title })),
        actions: [{ id: 'bonus', place: 'customer', label: say('Add 100 points', '100 Punkte gutschreiben') }],
      }
    case 'panel.get': {
      const worth = new Intl.NumberFormat(data.language, { style: 'currency', currency: CURRENCY }).format(Number(worthOf(points)))
      return {
        text: say(`From ${MIN_POINTS} points, they reduce the next order.`, `Ab ${MIN_POINTS} Punkten werden sie von der nächsten Bestellung abgezogen.`),
        rows: [
          { label: say('Points', 'Punkte'), value: String(points) },
          { label: say('Worth', 'Wert'), value: worth },
        ],
      }
    }
    case 'action.run': {
      if (!id) return { message: say('This customer has no account.', 'Dieser Kunde hat kein Konto.') }
      const account = accountOf(id)
      account.entries[data.key] = { points: 100, version: 0 }
      save(id, account)
      return { message: say('100 points added.', '100 Punkte gutgeschrieben.') }
    }
    default:
      return null
  }
}

createServer(async (request, response) => {
  if (Number(request.headers['content-length'] ?? Infinity) > MAX_REQUEST_BYTES) return response.writeHead(400).end()
  try {
    const [body, headers] = [await text(request), request.headers as Record<string, string>]
    if (request.url === '/webhook') {
      const { type, data } = webhookSignatures.verify(body, headers) as { type: string; data: Order }
      if (type.startsWith('order.')) recordOrder(data)
      return response.end()
    }
    const reply = respond(appSignatures.verify(body, headers) as Call)
    response.writeHead(reply ? 200 : 400, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
  } catch (error) {
    console.error(String(error))
    response.writeHead(error instanceof WebhookVerificationError ? 401 : 500).end()
  }
}).listen(port, '127.0.0.1', () => console.log(`listening on http://127.0.0.1:${port}/`))
