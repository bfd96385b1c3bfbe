// Pages that need an account redirect to the login and back.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { fillCart } from '../../shopper.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

test('the console requires a login, and a wrong password shows an error', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/console')
  await page.getByLabel('Email').fill('admin@prost.example')
  await page.getByLabel('Password').fill('wrong-password')
  await page.getByRole('main').getByRole('button', { name: 'Log in' }).click()
  await page.getByRole('alert').waitFor()
  await page.getByLabel('Password').fill('admin-password')
  await page.getByRole('main').getByRole('button', { name: 'Log in' }).click()
  await page.getByRole('heading', { name: 'Overview' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a login from the checkout keeps its input, and Back then skips the login page', async () => {
  const { page, leave } = await visitor(shop)
  await fillCart(page)
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Full name').fill('Grace Hopper')
  await page.getByRole('main').getByRole('link', { name: 'Log in' }).click()
  await page.getByRole('link', { name: 'Create account' }).click()
  await page.getByRole('main').getByRole('link', { name: 'Log in' }).click()
  await page.getByRole('button', { name: 'Use customer account' }).click()
  await page.waitForURL((url) => url.pathname === '/checkout')
  assert.equal(await page.getByLabel('Full name').inputValue(), 'Grace Hopper')
  await page.goBack()
  await page.waitForURL('**/cart')
  await page.getByRole('spinbutton', { name: /^Quantity of/ }).first().waitFor()
  await leave()
})
