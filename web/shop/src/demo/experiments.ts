import type { RouteLocationRaw } from 'vue-router'
import type { TimelineEntry } from '@/orders/progress'
import type { Money } from '@/ui/useFormat'
import {
  tokenOf,
  anyProduct,
  changeStock,
  deadLettersOf,
  fillCart,
  follow,
  newBuyer,
  placeOrder,
  sendPoison,
  stockOf,
} from './actors'
import type { Subject } from './actors'

export const EXPERIMENTS = ['decline', 'lostResponse', 'lastUnit', 'poison'] as const
export type ExperimentName = (typeof EXPERIMENTS)[number]

type Values = Record<string, string | number | Money>

/** A log line: a key below `demo.note`, or a service's event. */
export type Note =
  | { kind: 'note'; key: string; values?: Values; isResult?: boolean; to?: RouteLocationRaw }
  | { kind: 'event'; event: string; service: string; who?: number }

export type Log = (note: Note) => void

export interface Admin {
  email: string
  password: string
}

const note = (key: string, values?: Values) => ({ kind: 'note' as const, key, values })
const result = (key: string, values?: Values) => ({ ...note(key, values), isResult: true })
const eventOf = ({ event, service }: TimelineEntry, who?: number): Note => ({ kind: 'event', event, service, who })

/** Places an order, and logs its events until it settles. */
async function order(productId: string, paymentMethod: string, log: Log) {
  const buyer = await newBuyer()
  const id = await placeOrder(await fillCart(productId, buyer), paymentMethod, buyer)
  return follow(id, buyer, (entry) => log(eventOf(entry)))
}

async function decline(log: Log) {
  const product = await anyProduct()
  log(note('before', { name: product.name, stock: product.stockQuantity }))
  const { status } = await order(product.id, 'pm_card_chargeDeclined', log)
  log(note('ended', { status }))
  log(result('sameStock', { name: product.name, stock: await stockOf(product.id) }))
}

async function lostResponse(log: Log) {
  const product = await anyProduct()
  log(note('before', { name: product.name, stock: product.stockQuantity }))
  log(note('lineDrops'))
  const { status, payments } = await order(product.id, 'pm_test_timeout', log)
  log(note('ended', { status }))
  payments?.forEach(({ captured }, _, { length }) => log(result('chargedOnce', { n: length, amount: captured })))
  log(result('oneLess', { stock: await stockOf(product.id) }))
}

async function lastUnit(log: Log, login: Admin) {
  const [product, admin] = await Promise.all([anyProduct(), tokenOf(login)])
  await changeStock(product.id, { setTo: 1 }, 'Demonstration: the last one', admin)
  log(note('onlyOne', { name: product.name, stock: product.stockQuantity }))
  // Restores the stock even after a failure.
  try {
    await raceFor(product, log)
  } finally {
    await changeStock(product.id, { change: product.stockQuantity - 1 }, 'Demonstration: back to what there was', admin)
  }
  log(note('restored'))
}

/** Two buyers order the same thing at once. */
async function raceFor(product: Subject, log: Log) {
  const buyers = await Promise.all([newBuyer(), newBuyer()])
  const carts = await Promise.all(buyers.map((buyer) => fillCart(product.id, buyer)))
  log(note('bothHaveIt'))
  const outcomes = await Promise.all(
    buyers.map(async (buyer, index) => {
      const id = await placeOrder(carts[index] ?? '', 'pm_card_visa', buyer)
      return follow(id, buyer, (entry) => log(eventOf(entry, index + 1)))
    }),
  )
  const winners = outcomes.filter(({ status }) => status === 'CONFIRMED').length
  log(result('oneWon', { winners, losers: outcomes.length - winners }))
  log(result('stockIs', { stock: await stockOf(product.id) }))
}

async function poison(log: Log, login: Admin) {
  const admin = await tokenOf(login)
  const { eventId, queues } = await sendPoison(admin)
  log(note('sent', { queues: queues.join(', ') }))
  const deadLetters = await deadLettersOf(eventId, queues.length, admin)
  for (const { id, service, queue, reason } of deadLetters) {
    log({ ...note('parked', { service, reason }), to: `/console/messages/dead/${service}/${queue}/${id}` })
  }
  log(note('meanwhile'))
  const { status } = await order((await anyProduct()).id, 'pm_card_visa', log)
  log(result('stillSells', { status }))
}

export const run: Record<ExperimentName, (log: Log, admin: Admin) => Promise<void>> = {
  decline,
  lostResponse,
  lastUnit,
  poison,
}
