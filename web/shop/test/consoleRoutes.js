// Every console page, as an admin sees it in a shop with an order and a dead letter. `needs` locates the stuck order or
// unsent event that a route requires. Screenshots skip the route if the shop has none.
import { adminToken, ask } from './shopper.js'

const opens = (link, heading) => async (page) => {
  await page.getByRole('main').getByRole('link', { name: link }).first().click()
  await page.getByRole('heading', { level: 1, name: heading }).waitFor()
}

const opensOrder = (path = '/console/orders') => ({
  path,
  prepare: async (page) => {
    await opens(/^P-\d+$/, /^Order P-\d+$/)(page)
    await page.getByText(/^The order was placed/).waitFor()
  },
})

/** A route that opens a dialog on another route, its `base`. If that is already shown, `openDialog` is enough. */
const withDialog = (base, openDialog) => ({
  path: base.path,
  base,
  openDialog,
  prepare: async (page) => {
    await base.prepare?.(page)
    await openDialog(page)
  },
})

async function pressForDialog(page, button) {
  await page.getByRole('main').getByRole('button', { name: button }).first().click()
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel', exact: true }).waitFor()
}

/** A route that also opens the dialog behind a button. */
const asks = (base, button) => withDialog(base, (page) => pressForDialog(page, button))

const confirmed = opensOrder('/console/orders?status=CONFIRMED')

const refundsTooMuch = withDialog(confirmed, async (page) => {
  await pressForDialog(page, /^Refund$/)
  await page.getByRole('radio', { name: 'An amount of the whole order' }).click()
  await page.getByLabel('Amount in EUR').fill('1000000')
  await page.getByText(/^Enter a refund amount of up to .+\.$/).waitFor()
})

const readdresses = withDialog(confirmed, async (page) => {
  await page.getByRole('button', { name: 'Edit address' }).click()
  await page.getByRole('dialog').getByLabel('City').waitFor()
})

const ofGuest = opensOrder('/console/orders?q=mistyped@prost.example')

const detaches = withDialog(ofGuest, async (page) => {
  await page.getByRole('main').getByRole('button', { name: 'More actions' }).first().click()
  await page.getByRole('menuitem', { name: 'Detach from customer' }).click()
  await page.getByRole('dialog').getByLabel('Correct email').waitFor()
})

const shortensRetention = withDialog({ path: '/console/settings/privacy' }, async (page) => {
  await page.getByLabel('Retention period in days').fill('365')
  await pressForDialog(page, 'Save')
})

const packs = {
  ...confirmed,
  prepare: async (page) => {
    await confirmed.prepare(page)
    await page.getByRole('link', { name: 'Packing slip' }).click()
    await page.getByRole('button', { name: 'Print' }).waitFor()
  },
}

const cancelsItems = withDialog(confirmed, async (page) => {
  await pressForDialog(page, /^Refund$/)
  await page.getByRole('dialog').getByRole('spinbutton').first().fill('1')
  await page.getByText('Refund total').waitFor()
})

const afterSale = {
  ...confirmed,
  prepare: async (page) => {
    await confirmed.prepare(page)
    await showAfterSale(page)
  },
}

/** The dialog that previews replaying or discarding dead letters. */
const looksAhead = (button) =>
  withDialog({ path: '/console/messages/dead' }, async (page) => {
    await pressForDialog(page, button)
    await page.getByText(/This affects/).waitFor()
  })

const someProduct = {
  path: '/console/products?q=BEE-TRI-330',
  prepare: async (page) => {
    await page.getByRole('row').nth(1).getByRole('link').click()
    await page.getByRole('button', { name: 'Stock adjustments and history' }).waitFor()
  },
}

const withVariants = {
  path: '/console/products?q=Sunday+Roast',
  prepare: async (page) => {
    await opens('Sunday Roast', 'Sunday Roast')(page)
    await page.getByRole('table', { name: 'Variants' }).waitFor()
  },
}

const someVariant = withDialog(withVariants, async (page) => {
  await page.getByRole('table', { name: 'Variants' }).getByRole('button').first().click()
  await page.getByRole('dialog').getByRole('heading', { name: 'Price history' }).waitFor()
})

const moreVariants = {
  ...withVariants,
  prepare: async (page) => {
    await withVariants.prepare(page)
    await page.getByRole('button', { name: 'Add variants or edit options' }).click()
    await page.getByLabel('Add option 1 values').fill('Extra,')
    await page.getByRole('group', { name: /^Extra/ }).first().waitFor()
  },
}

const newVariants = {
  path: '/console/products/new',
  prepare: async (page) => {
    await page.getByRole('button', { name: 'Add formatting' }).click()
    await page.getByRole('button', { name: 'Choose categories' }).click()
    await page.getByRole('button', { name: /^Add options/ }).click()
    await page.getByLabel('Option 1 values').fill('Small')
    await page.keyboard.press('Enter')
    await page.getByRole('group', { name: 'Small' }).waitFor()
    for (const folded of await page.locator('form summary').all()) await folded.click()
  },
}

const counted = {
  path: '/console/stock?q=riesling',
  prepare: async (page) => {
    await page.getByRole('textbox', { name: /^On hand: / }).first().fill('0')
    await page.getByLabel('Scan a barcode or SKU').fill('no-such-code')
    await page.keyboard.press('Enter')
    await page.getByText(/^No product has the barcode/).waitFor()
  },
}

const allSelected = { path: '/console/products?q=riesling', prepare: (page) => page.getByLabel('Select all on this page').click() }

const deletedCustomer = { path: '/console/customers?q=deleted@prost.example', prepare: opens(/deleted@prost\.example/, /^(?!Customers?$)/) }
const someCustomer = { path: '/console/customers', prepare: opens(/demo@prost\.example/, /^(?!Customers?$)/) }
const stuck = { needs: (page) => page.getByRole('row').nth(1) }
const unsent = { needs: (page) => page.getByRole('button', { name: 'Resend' }) }
const unsentEvent = {
  path: '/console/messages/outbox',
  prepare: async (page) => {
    await page.getByRole('list', { name: 'Unsent events' }).getByRole('listitem').filter({ hasText: 'Failed' }).getByRole('link').first().click()
    await page.getByRole('region', { name: 'Message' }).waitFor()
  },
}

/** A dialog's route follows that of its page, so that the tests open the page once. */
export const consoleRoutes = [
  { name: 'console', path: '/console' },
  { name: 'console-denied', path: '/console/denied' },
  {
    name: 'console-orders',
    path: '/console/orders?payment=PAID',
    needs: (page) => page.getByRole('checkbox', { name: 'Select all orders on this page' }),
    prepare: (page) => page.getByRole('checkbox', { name: 'Select all orders on this page' }).check(),
  },
  { name: 'console-order', ...opensOrder() },
  {
    name: 'console-order-event',
    path: '/console/orders',
    prepare: async (page) => {
      await opensOrder().prepare(page)
      await page.getByRole('link', { name: 'Technical details' }).click()
      await page.getByRole('option').first().click()
      await page.getByRole('heading', { name: 'Payload' }).waitFor()
    },
  },
  { name: 'console-address', ...readdresses },
  { name: 'console-refund-wrong', ...refundsTooMuch },
  { name: 'console-cancel-items', ...cancelsItems },
  { name: 'console-edit-order', ...asks(confirmed, /^Edit$/) },
  { name: 'console-detach-order', ...detaches, needs: (page) => page.getByRole('link', { name: /^P-\d+$/ }).first() },
  { name: 'console-packing-slip', ...packs },
  { name: 'console-after-sale', ...afterSale },
  { name: 'console-create-return', ...asks(afterSale, 'Return or exchange') },
  { name: 'console-receive-return', ...asks(afterSale, 'Mark as received') },
  { name: 'console-returns', path: '/console/returns' },
  { name: 'console-stuck-order', ...stuck, ...opensOrder('/console/orders?status=STUCK') },
  { name: 'console-find', path: '/console/find?q=demo@prost.example' },
  {
    name: 'console-product-wrong',
    path: '/console/products/new',
    prepare: async (page) => {
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('Enter a title.').waitFor()
    },
  },
  { name: 'console-product', ...someProduct },
  { name: 'console-products-selected', ...allSelected },
  { name: 'console-products-reprice', ...asks(allSelected, 'Change prices') },
  { name: 'console-bulk-edit', path: '/console/products/bulk-edit?q=Sunday+Roast' },
  { name: 'console-stock', ...counted },
  { name: 'console-stock-review', ...asks(counted, 'Review changes') },
  { name: 'console-stock-incoming', ...asks({ path: '/console/stock/incoming' }, 'Add expected delivery') },
  { name: 'console-stock-locations', path: '/console/stock/locations' },
  { name: 'console-product-new-variants', ...newVariants },
  { name: 'console-product-variants', ...withVariants },
  { name: 'console-variant', ...someVariant },
  { name: 'console-product-options', ...moreVariants },
  { name: 'console-conflict', prepare: editAtOnce },
  { name: 'console-import', path: '/console/products/import' },
  {
    name: 'console-import-plan',
    path: '/console/products/import',
    prepare: async (page) => {
      const list = ['sku,name,price,stock', 'BEE-TRI-330,Abbey Tripel,3.80,48', 'NEW-001,Test Soda,1.10,12', 'NEW-002,,free,1']
      const file = { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(list.join('\n')) }
      await page.locator('input[type=file]').setInputFiles(file)
      await page.getByRole('button', { name: /^Import (one|\d)/ }).waitFor()
    },
  },
  { name: 'console-gift-card-new', ...asks({ path: '/console/gift-cards' }, 'Create gift card') },
  { name: 'console-categories', path: '/console/categories' },
  { name: 'console-category-delete', ...asks({ path: '/console/categories' }, /^Delete/) },
  { name: 'console-category', path: '/console/categories', prepare: opens('Coffee', 'Coffee') },
  { name: 'console-theme', path: '/console/theme' },
  { name: 'console-storefront', path: '/console/storefront', prepare: (page) => page.getByRole('list', { name: 'Sections' }).getByRole('button').first().click() },
  { name: 'console-posts', path: '/console/posts' },
  { name: 'console-post-new', path: '/console/posts/new' },
  { name: 'console-settings-emails', path: '/console/settings/emails' },
  { name: 'console-pages', path: '/console/pages' },
  { name: 'console-page-new', path: '/console/pages/new' },
  { name: 'console-abandoned-checkouts', path: '/console/abandoned-checkouts' },
  { name: 'console-withdrawals', path: '/console/withdrawals' },
  { name: 'console-invoices', path: '/console/invoices' },
  { name: 'console-price-lists', path: '/console/price-lists' },
  { name: 'console-price-list-new', path: '/console/price-lists/new?for=trade' },
  { name: 'console-customer-groups', path: '/console/customer-groups' },
  { name: 'console-translations', path: '/console/translations' },
  { name: 'console-discounts', path: '/console/discounts' },
  {
    name: 'console-discount-new',
    path: '/console/discounts/new',
    prepare: async (page) => {
      await page.getByRole('radio', { name: 'Products' }).click()
      await page.getByLabel('Applies to').selectOption('Specific products or categories')
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('Choose at least one product or category.').waitFor()
    },
  },
  { name: 'console-destinations', path: '/console/destinations', prepare: showDestinations },
  { name: 'console-shipping-method', ...asks({ path: '/console/destinations', prepare: showDestinations }, 'Add shipping method') },
  { name: 'console-destination', ...asks({ path: '/console/destinations' }, 'Add shipping zone') },
  { name: 'console-fields', path: '/console/fields' },
  { name: 'console-taxes', path: '/console/taxes' },
  { name: 'console-tax-rate', ...asks({ path: '/console/taxes' }, 'Add tax rate') },
  { name: 'console-tax-import', ...asks({ path: '/console/taxes' }, 'Import CSV') },
  { name: 'console-reports', path: '/console/reports' },
  { name: 'console-books', path: '/console/books' },
  { name: 'console-tax-report', path: '/console/tax-report' },
  { name: 'console-reviews', path: '/console/reviews' },
  { name: 'console-settings', path: '/console/settings' },
  { name: 'console-settings-found', path: '/console/settings?q=vat' },
  { name: 'console-settings-general', path: '/console/settings/general' },
  { name: 'console-settings-topic', path: '/console/settings/payments' },
  { name: 'console-customers', path: '/console/customers' },
  { name: 'console-customer-new', ...asks({ path: '/console/customers' }, 'Add customer') },
  { name: 'console-customer', ...someCustomer },
  { name: 'console-customer-deleted', ...deletedCustomer, needs: (page) => page.getByRole('link', { name: /deleted@prost\.example/ }) },
  { name: 'console-drafts', path: '/console/drafts' },
  { name: 'console-api-key-new', ...asks({ path: '/console/api-keys' }, 'Create API key') },
  { name: 'console-app-new', ...asks({ path: '/console/apps' }, 'Add app') },
  { name: 'console-synonyms', ...asks({ path: '/console/search' }, 'Add synonyms') },
  { name: 'console-webhook-new', ...asks({ path: '/console/webhooks' }, 'Create webhook') },
  { name: 'console-staff', path: '/console/staff' },
  { name: 'console-staff-role', ...asks({ path: '/console/staff' }, 'New role') },
  { name: 'console-security', path: '/console/security' },
  { name: 'console-setup', path: '/console/setup' },
  { name: 'console-go-live', ...asks({ path: '/console/setup' }, 'Go live') },
  { name: 'console-move', path: '/console/move?from=WooCommerce' },
  { name: 'console-refunds-due', path: '/console/orders?status=REFUND_DUE' },
  { name: 'console-settings-backups', path: '/console/settings/backups' },
  { name: 'console-settings-login', path: '/console/settings/login' },
  { name: 'console-settings-privacy', path: '/console/settings/privacy' },
  { name: 'console-settings-privacy-shorten', ...shortensRetention },
  { name: 'console-status', path: '/console/messages/status' },
  { name: 'console-sagas', path: '/console/messages/sagas' },
  { name: 'console-messages', path: '/console/messages' },
  { name: 'console-dead', path: '/console/messages/dead' },
  { name: 'console-replay', ...looksAhead('Replay all') },
  { name: 'console-discard', ...looksAhead('Discard all') },
  {
    name: 'console-dead-letter',
    path: '/console/messages/dead',
    prepare: async (page) => {
      await page.getByRole('row').nth(1).getByRole('link').click()
      await page.getByRole('region', { name: 'Message' }).waitFor()
    },
  },
  { name: 'console-outbox', path: '/console/messages/outbox' },
  { name: 'console-outbox-event', ...unsent, ...unsentEvent },
  { name: 'console-outbox-discard', ...unsent, ...asks(unsentEvent, 'Discard') },
  { name: 'console-audit', path: '/console/messages/audit' },
]

/** Mocks shipping zones, because real ones would affect every shopper. */
async function showDestinations(page) {
  const to = (countryCode, shipping, freeFrom, taxPercent, taxIncluded) => ({
    __typename: 'Destination',
    countryCode,
    shipping: { __typename: 'Money', amount: shipping, currencyCode: 'EUR' },
    freeFrom: freeFrom && { __typename: 'Money', amount: freeFrom, currencyCode: 'EUR' },
    taxPercent,
    taxIncluded,
    chargesTax: taxPercent !== '0',
    hasSurcharges: false,
    isLocal: false,
    zoneId: null,
    zoneName: null,
    shippingTax: 'PROPORTIONAL',
    shippingExcludesTax: false,
    shippingTaxClass: null,
    taxCategory: null,
    exemptionReason: null,
  })
  const destinations = [
    to('DE', '4.90', '50.00', '19', true),
    to('US', '30.00', null, '8.25', false),
    to(null, '45.00', null, '0', true),
  ]
  const unset = ['name', 'description', 'pickupPlace', 'locationId', 'surcharges', 'minDays', 'maxDays', 'minWeightGrams', 'maxWeightGrams', 'minSubtotal', 'maxSubtotal']
  const shippingMethods = destinations.map(({ countryCode, shipping, freeFrom }) => ({
    __typename: 'ShippingMethod',
    id: `default-${countryCode}`,
    countryCode,
    isDefault: true,
    pickup: false,
    price: shipping,
    freeFrom,
    regions: [],
    excludedRegions: [],
    postalCodes: [],
    excludedPostalCodes: countryCode === 'DE' ? ['27498'] : [],
    ...Object.fromEntries(unset.map((name) => [name, null])),
  }))
  await page.route('**/graphql', (route) =>
    route.request().postDataJSON()?.operationName === 'DestinationTable'
      ? route.fulfill({ json: { data: { destinations, shippingMethods } } })
      : route.continue(),
  )
  await page.reload()
  await page.getByRole('heading', { name: 'Rest of world, EUR' }).waitFor()
}

/** Adds a parcel with its label, a return, a failed refund, an invoice and a note to the open order's response. The shop is not changed. */
async function showAfterSale(page) {
  const extend = (order) => {
    const [{ id: itemId, name, unitPrice: amount }] = order.items
    const { createdAt } = order
    const zero = { ...amount, amount: '0.00' }
    const one = (__typename, fields) => [{ __typename, id: `sample-${__typename}`, createdAt, ...fields }]
    const items = (__typename, fields) => [{ __typename, itemId, name, quantity: 2, ...fields }]
    const tracking = { __typename: 'Tracking', carrier: 'DHL', number: '0034', url: null }
    Object.assign(order.items[0], { shippedQuantity: 2, returnableQuantity: 2, refundFailedQuantity: 2 })
    Object.assign(order, {
      fulfillments: one('Fulfillment', { number: 1, cancelledAt: null, locationId: null, deliveryStatus: 'PROBLEM', amountToCollect: null, tracking, items: items('FulfillmentItem') }),
      labels: one('ShippingLabel', {
        status: 'BOUGHT', fulfillmentId: 'sample-Fulfillment', cost: amount, message: 'Nobody was at home',
        needsAttention: true, printable: true, hasCustomsDocuments: true,
      }),
      returns: one('Return', {
        number: `${order.number}-R1`, orderId: order.id, status: 'APPROVED', reason: 'DAMAGED', comment: 'The cap leaks.',
        staffMessage: null, withdrawalId: null, items: items('ReturnItem', { receivedQuantity: 0, restockedQuantity: 0, exchangeProductId: null, exchangeName: name }),
      }),
      refunds: one('OrderRefund', {
        status: 'FAILED', byItem: true, reason: null, failureReason: 'the card has expired', returnId: null,
        exchange: false, storeCredit: false, paidOut: amount, offset: zero, amount, tax: zero, shipping: zero, items: items('OrderRefundItem'),
      }),
      invoices: one('Invoice', {
        kind: 'INVOICE', number: 'INV-2026-000001', issuedOn: '2026-11-20', refundId: null, correctsNumber: null,
        pdfUrl: '/downloads/invoices/sample.pdf', xmlUrl: null, total: order.total,
      }),
      notes: one('OrderNote', { text: 'Ring twice.' }),
    })
  }
  await page.route('**/graphql', async (route) => {
    if (route.request().postDataJSON()?.operationName !== 'ConsoleOrder') return route.continue()
    const json = await (await route.fetch()).json()
    extend(json.data.order)
    await route.fulfill({ json })
  })
  await page.reload()
  await page.getByRole('heading', { name: 'Parcel 1' }).waitFor()
}

/** Changes a product through the API while the page edits it, and then saves the page. */
async function editAtOnce(page) {
  const token = await adminToken(page)
  const sku = 'TEST-CONFLICT'
  await ask(page, 'mutation ($input: CreateProductInput!) { createProduct(input: $input) { userErrors { code } } }', {
    input: { name: 'Test Cola', sku, price: { amount: '1.20', currencyCode: 'EUR' } },
  }, token)
  const { products } = await ask(page, `{ products(first: 1, filter: { q: "${sku}" }) { edges { node { id price { amount } } } } }`)
  const { id, price } = products.edges[0].node
  await page.goto(`/console/products/${id}`)
  await page.getByLabel('Price', { exact: true }).fill('1.50')
  const input = { id, price: { amount: price.amount === '1.20' ? '1.30' : '1.20', currencyCode: 'EUR' } }
  await ask(page, 'mutation ($input: UpdateProductInput!) { updateProduct(input: $input) { userErrors { code } } }', { input }, token)
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByRole('button', { name: 'Keep my changes' }).waitFor()
}
