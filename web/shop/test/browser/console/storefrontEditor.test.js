// A merchant shapes the storefront in the console, and a shopper sees the result. The tests build on each other.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { after, before, test } from 'node:test'
import { firstPages } from '../../routes.js'
import { beginAsGuest } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { downloadSize, FIRST_VISIT_BYTES } from '../support/budget.js'
import { assertSwapIsUnseen } from '../support/firstScreen.js'
import { focusIsOn, keys } from '../support/keys.js'
import { logInAsOperator } from '../support/operator.js'
import { load } from '../support/settled.js'
import { IS_EXHAUSTIVE, LOOKS, openShop, sample, visitor } from '../support/shop.js'

let shop, page, complaints
before(async () => {
  shop = await openShop()
  ;({ page, complaints } = await visitor(shop))
  await logInAsOperator(page, '/console/storefront')
})
after(() => shop?.close())

const button = (name) => page.getByRole('button', { name, exact: true })
const field = (name) => page.getByLabel(name, { exact: true })
const follow = (name) => page.getByRole('link', { name, exact: true }).click()
const status = (hasText) => page.getByRole('status').filter({ hasText }).waitFor()
const publicHtml = async (path) => (await fetch(shop.origin + path)).text()

async function save() {
  await button('Save').click()
  await status('All changes saved')
}

/** Picks a category in the link field that has the focus. */
async function pickCategory(name) {
  await page.keyboard.type(name)
  await page.getByRole('option', { name: `${name} Category`, selected: true }).waitFor()
  await page.keyboard.press('Enter')
}

test('a section is added and moved by keyboard, and stays a draft until it is published', async () => {
  const { tab, enter } = keys(page)
  await button('Add section').press('Enter')
  await enter(page.getByRole('group', { name: 'Add section' }).getByRole('button', { name: 'Image with text' }))
  await focusIsOn(page, field('Heading'))
  await page.keyboard.type('Roasted <b>here')
  await tab(field('Button label'))
  await page.keyboard.type('Our beans\n')
  await focusIsOn(page, page.locator('[aria-invalid=true]'))
  await pickCategory('Coffee')
  await enter(button('Move “Roasted <b>here” up'), 'Shift+Tab')
  await status('is now at position')
  await focusIsOn(page, button('Move “Roasted <b>here” up'))
  await page.frameLocator('iframe').getByRole('heading', { name: 'Roasted <b>here' }).waitFor()

  page.once('dialog', (dialog) => dialog.dismiss())
  await follow('Menus')
  await button('Save draft').click()
  await status('Draft saved')
  assert.doesNotMatch(await publicHtml('/'), /Our beans/)

  await button('Publish').click()
  await status(/^Published/)
})

test('a section is published above all products, which keep their own heading', async () => {
  await page.getByRole('combobox').filter({ hasText: 'Product pages' }).selectOption('Product pages')
  await button('Move “Product details” up').waitFor()
  await button('Add section').click()
  await page.getByRole('group', { name: 'Add section' }).getByRole('button', { name: 'Hero' }).click()
  await field('Heading').fill('Free returns')
  await button('Move “Free returns” up').click()
  const preview = page.frameLocator('iframe')
  await preview.getByRole('heading', { name: 'Free returns', level: 2 }).waitFor()
  await preview.locator('article h1').waitFor()
  assert.equal(await preview.locator('h1').count(), 1)
  await button('Publish').click()
  await status(/^Published/)
})

test('a menu item is added, and a missing path becomes a redirect', async () => {
  await publicHtml('/old-beans')
  await follow('Menus')
  await button('Add menu item').click()
  await pickCategory('Coffee')
  await field('Label').fill('Beans')
  await save()
  await assertAccessible(page)

  await follow('Redirects')
  await button('Redirect /old-beans').click()
  await pickCategory('Coffee')
  await assertAccessible(page)
  await page.keyboard.press('Enter')
  await page.getByRole('cell', { name: '/collections/coffee' }).waitFor()
})

test('a category is ordered by hand, and a product gets a search listing together with a price', async () => {
  await follow('Products')
  await follow('Categories')
  await follow('Coffee')
  await page.getByLabel('Order in the shop').selectOption('Manual')
  const third = page.getByRole('list', { name: 'Products' }).getByRole('listitem').nth(2)
  const firstProduct = (await third.innerText()).split('\n')[0]
  await third.getByRole('button', { name: 'to the top' }).click()
  await save()

  await follow('View products')
  await follow(firstProduct)
  await page.getByRole('heading', { name: 'Search engine listing' }).click()
  await field('Page title').fill('Our best beans')
  await field('Price').fill('1.23')
  await save()
  assert.deepEqual(complaints, [])
})

const accentOf = (root) => root.evaluate((html) => getComputedStyle(html).getPropertyValue('--ui-primary'))

async function publishTheme() {
  await button('Publish').click()
  await status(/^Published/)
}

/** Each theme's header, and the look that it is checked in by default. The later tests need Grove. */
const THEMES = [['Atelier', 'CENTERED'], ['Market', 'FILLED'], ['Volt', 'SPLIT', 0], ['Grove', 'COVER', 1]]

for (const [index, [name, header, lookIndex]] of sample(THEMES, 2, 3).entries()) {
  test(`the theme ${name} is previewed and published, is accessible, and fits the budget`, async () => {
    if (index === 0) await page.goto('/console/theme')
    await page.getByRole('button', { name }).click()
    await page.frameLocator('iframe').locator(`html[data-header=${header}] .product-card`).first().waitFor()
    assert.doesNotMatch(await publicHtml('/'), new RegExp(header))
    await publishTheme()

    for (const look of sample(LOOKS, lookIndex)) {
      const { page: shopper, complaints, leave } = await visitor(shop, { ...look, fresh: true })
      const scripts = new Set()
      shopper.on('request', (request) => request.url().endsWith('.js') && scripts.add(request.url()))
      const paths = IS_EXHAUSTIVE ? Object.values(firstPages) : [look.device === 'phone' ? firstPages.product : '/']
      for (const path of paths) {
        await assertSwapIsUnseen(shopper, path)
        await assertAccessible(shopper)
        if (path === paths[0]) assert.ok((await downloadSize([...scripts])) <= FIRST_VISIT_BYTES, `${await downloadSize([...scripts])} bytes`)
      }
      if (look.device === 'desktop') assert.equal(await shopper.getByRole('button', { name: /dark/i }).count(), name === 'Volt' ? 0 : 1)
      if (IS_EXHAUSTIVE) await beginAsGuest(shopper).then(() => assertAccessible(shopper))
      await leave()
      assert.deepEqual(complaints, [])
    }
  })
}

test('a pale accent is kept with a warning, and a theme file restores the colours and an own font', async () => {
  async function choose(name, file) {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(name).click()])
    await chooser.setFiles(file)
  }
  await choose('Heading font', { name: 'brand.woff2', mimeType: 'font/woff2', buffer: Buffer.from('wOF2 and nothing else') })
  await page.getByRole('alert').getByText('brand.woff2 is not a WOFF2 or WOFF font').waitFor()
  await choose('Heading font', createRequire(import.meta.url).resolve('@fontsource/fredoka/files/fredoka-latin-600-normal.woff2'))
  await button('Remove: Heading font').waitFor()
  const [download] = await Promise.all([page.waitForEvent('download'), button('Export theme').click()])

  await button('Remove: Heading font').click()
  await page.getByRole('textbox', { name: 'Accent', exact: true }).first().fill('#ffee00')
  await status('hard to read')
  await publishTheme()
  const { page: shopper, leave } = await visitor(shop, { fresh: true })
  await load(shopper, '/')
  assert.equal(await accentOf(shopper.locator('html')), '#ffee00')

  await choose('Import theme', { name: 'theme.json', mimeType: 'application/json', buffer: await readFile(await download.path()) })
  await button('Remove: Heading font').waitFor()
  await publishTheme()
  await load(shopper, '/')
  assert.equal(await accentOf(shopper.locator('html')), '#274a35')
  await shopper.waitForFunction(() => [...document.fonts].some(({ family, status }) => family.includes('Own heading') && status === 'loaded'))
  await leave()
})

test('a shopper sees the changes, until the password page is turned on', async () => {
  const { page: shopper } = await visitor(shop)
  await shopper.goto('/')
  await shopper.locator('html[data-fonts=CLASSIC]').getByRole('heading', { name: 'Roasted <b>here' }).waitFor()
  await shopper.getByRole('navigation').getByRole('link', { name: 'Beans' }).waitFor()
  assert.match(await publicHtml('/'), /<h[12][^>]*>Roasted &lt;b&gt;here/)
  await shopper.goto('/old-beans')
  const first = shopper.getByRole('main').locator('a[href^="/products/"]').first()
  assert.match(await publicHtml(await first.getAttribute('href')), /<title>Our best beans/)

  await follow('Settings')
  await follow('Password page')
  await page.getByLabel('Admit only visitors').check()
  await field('Shop password').fill('opening-soon')
  await save()
  await page.getByText('The password page is on').waitFor()
})
