// The experiments of the "Simulate failures" page work, and do not log the visitor in.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { fillCart } from '../../shopper.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop()))
after(() => shop?.close())

const EXPERIMENTS = [
  ['Decline a payment', 'as before. Nothing was charged.'],
  ['Drop the response', '1 payment'],
  ['Place both orders', '1 order confirmed, 1 failed'],
  ['Send poison message', 'The poison message did not block the queue.'],
]

test('each experiment reaches its result', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/break-it')
  for (const [button, result] of EXPERIMENTS) {
    await page.getByRole('button', { name: button }).click()
    await page.getByRole('log').getByText(result).waitFor()
  }
  await page.reload()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('the demo account and sample address complete an order without typing', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await fillCart(page)
  await page.goto('/checkout')
  await page.getByRole('main').getByRole('link', { name: 'Log in' }).click()
  await page.getByRole('button', { name: 'Use customer account' }).click()
  await page.getByRole('button', { name: 'Use a sample address' }).click()
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})
