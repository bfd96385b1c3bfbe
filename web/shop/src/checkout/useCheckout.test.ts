import { enableAutoUnmount } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { createMemoryHistory, createRouter } from 'vue-router'
import { onTestPage } from '@/graphql/onTestPage'
import { grant, onSession } from '@/graphql/testSession'
import { emptyAddress } from './address/address'
import en from './i18n/en.json'
import { useCheckout } from './useCheckout'

// Pages that stay mounted would share the next test's session storage.
enableAutoUnmount(afterEach)

const MINUTE_MS = 60_000
const TOTAL = { amount: '12.00', currencyCode: 'EUR' }
const ADA = { ...emptyAddress(), fullName: 'Ada', line1: 'Hauptstr. 1', postalCode: '10115', city: 'Berlin' }
const page = { render: () => null }
const texts = () => createI18n({ legacy: false, locale: 'en', messages: { en } })

const routes = [
  { path: '/checkout', name: 'checkout', component: page },
  { path: '/orders', name: 'orders', component: page },
  { path: '/orders/:id', name: 'order', component: page },
]

const cartOf = (id: string | null = 'a-cart') => id && { id, items: [], itemCount: 1, total: TOTAL }
const WITH_SHIPPING = { amount: '16.90', currencyCode: 'EUR' }
const inGermany = { countryCode: 'DE', shipping: { amount: '4.90', currencyCode: 'EUR' }, freeFrom: null, taxPercent: '0' }
const OPTIONS = { destinations: [inGermany], checkoutFields: [], pages: [], paymentOptions: { pages: [], testCards: true } }

/** The mock shop's response to the queries of the checkout. */
function respondTo(operationName: string, cart: object | string | null) {
  if (operationName === 'CurrentCart') return { me: { id: 'ada', cart } }
  if (operationName === 'Charges') return { cart: { ...(cart as object), discountCodes: [], shippingOptions: [], charges: { total: WITH_SHIPPING } } }
  if (operationName === 'CheckoutOptions') return OPTIONS
  if (operationName === 'Country') return { country: null }
  if (operationName === 'MyAddresses') return { myAddresses: [] }
}

/** Mounts the checkout of a customer with a filled cart. The mock shop can lose or delay responses. */
async function checkingOut(shop: { losesResponses: boolean; takesMs?: number; cartId?: string | null; cardBalance?: string }) {
  const inputs: object[] = []
  const keys: string[] = []
  const quoted: object[] = []
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push('/checkout')
  const { plugin } = onSession(() => Promise.resolve(grant('ada')))
  const { used, page: opened } = onTestPage(
    useCheckout,
    async ({ operationName, variables }) => {
      if (operationName === 'Charges') quoted.push(variables.address)
      await new Promise((resolve) => setTimeout(resolve, shop.takesMs ?? 0))
      const result = respondTo(operationName, cartOf(shop.cartId))
      if (result) return result
      const giftCard = { lastCharacters: 'AB12', balance: { ...TOTAL, amount: shop.cardBalance } }
      if (operationName === 'CheckGiftCard') return { checkGiftCard: { giftCard, userErrors: [] } }
      inputs.push(variables.input)
      keys.push(variables.input.idempotencyKey)
      if (shop.losesResponses) throw new TypeError('the connection was lost')
      return { checkout: { order: { id: 'an-order', status: 'PENDING' }, userErrors: [] } }
    },
    [plugin, router, texts()],
  )
  // The cart loads first, and then its quote.
  await vi.advanceTimersByTimeAsync(2 * (shop.takesMs ?? 0) + 1)
  return { ...used, inputs, keys, quoted, opened, path: () => router.currentRoute.value.path }
}

describe('a checkout whose response is lost', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    sessionStorage.clear()
    sessionStorage.setItem('prost.checkout', JSON.stringify({ address: ADA, paymentMethod: 'pm_card_visa' }))
  })
  afterEach(() => void vi.useRealTimers())

  it('is resent with the same idempotency key until a response arrives', async () => {
    const shop = { losesResponses: true }
    const { placeOrder, isUnconfirmed, keys, path } = await checkingOut(shop)
    void placeOrder()
    await vi.advanceTimersByTimeAsync(12_000)
    expect([isUnconfirmed.value, path()]).toEqual([true, '/checkout'])
    shop.losesResponses = false
    await vi.advanceTimersByTimeAsync(5_000)
    expect([isUnconfirmed.value, path()]).toEqual([false, '/orders/an-order'])
    expect(keys.length).toBeGreaterThan(3)
    expect(new Set(keys).size).toBe(1)
    await vi.advanceTimersByTimeAsync(MINUTE_MS)
    expect(keys.length).toBeLessThan(6)
  })

  it('completes even if responses take longer than the retry interval', async () => {
    const shop = { losesResponses: true, takesMs: 7_000 }
    const { placeOrder, path } = await checkingOut(shop)
    void placeOrder()
    await vi.advanceTimersByTimeAsync(8_000)
    shop.losesResponses = false
    await vi.advanceTimersByTimeAsync(20_000)
    expect(path()).toBe('/orders/an-order')
  })

  it.each([
    ['is sent again by a tab that is back soon', 9, 1],
    ['is forgotten by a tab that is restored later', 11, 0],
  ])('%s', async (_, minutes, sentAgain) => {
    const before = await checkingOut({ losesResponses: true })
    void before.placeOrder()
    await vi.advanceTimersByTimeAsync(100)
    expect(before.isUnconfirmed.value).toBe(true)
    before.opened.unmount()
    await vi.advanceTimersByTimeAsync(minutes * MINUTE_MS)
    const after = await checkingOut({ losesResponses: false })
    await vi.advanceTimersByTimeAsync(100)
    expect([after.isUnconfirmed.value, after.keys]).toEqual([false, before.keys.slice(0, sentAgain)])
  })

  it.each([
    ['stays at the checkout with its cart', 'a-cart', '/checkout'],
    ['leads to the orders when its cart is gone', null, '/orders'],
    ['leads to the orders when another cart is there', 'next-cart', '/orders'],
  ])('is not resent if its age is unknown, and %s', async (_, cartId, path) => {
    const attempt = { key: 'a-key', input: JSON.stringify({ cartId: 'a-cart' }) }
    sessionStorage.setItem('prost.checkout.attempt', JSON.stringify(attempt))
    sessionStorage.setItem('prost.checkout.confirmed', JSON.stringify(Object.values(TOTAL)))
    const restored = await checkingOut({ losesResponses: false, cartId })
    await vi.advanceTimersByTimeAsync(100)
    expect([restored.isUnconfirmed.value, restored.keys, restored.path()]).toEqual([false, [], path])
    expect(sessionStorage.getItem('prost.checkout.attempt')).toBeNull()
  })
})

describe('the form', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    sessionStorage.clear()
    sessionStorage.setItem('prost.checkout', JSON.stringify({ address: ADA, note: 'Ring twice', newsletter: true, sentCartId: 'a-cart' }))
  })
  afterEach(() => void vi.useRealTimers())

  it('is quoted once per pause in typing, and keeps its total meanwhile', async () => {
    const { form, quoted, total } = await checkingOut({ losesResponses: false, takesMs: 1_000 })
    for (const city of ['B', 'Bo', 'Bonn']) {
      form.shipping.values.city = city
      await vi.advanceTimersByTimeAsync(100)
    }
    await vi.advanceTimersByTimeAsync(500)
    expect([quoted, total.value]).toMatchObject([[{ city: 'Berlin' }, { city: 'Bonn' }], WITH_SHIPPING])
  })

  it('is quoted with name and street only once it is complete', async () => {
    sessionStorage.setItem('prost.checkout', JSON.stringify({ address: { ...ADA, fullName: '', line1: '' } }))
    const { form, quoted } = await checkingOut({ losesResponses: false })
    for (const typed of [{ fullName: 'A' }, { fullName: 'Ada' }, { line1: ADA.line1 }]) {
      Object.assign(form.shipping.values, typed)
      await vi.advanceTimersByTimeAsync(1_000)
    }
    const place = { countryCode: ADA.countryCode, postalCode: '10115', city: 'Berlin' }
    expect(quoted).toEqual([place, { ...place, fullName: 'Ada', line1: ADA.line1 }])
  })

  it.each([
    ['keeps the note and consent for a reopened cart', 'a-cart', { note: 'Ring twice', newsletterConsent: true }],
    ['drops the note and consent for the next cart', 'next-cart', { note: undefined, newsletterConsent: undefined }],
  ])('%s', async (_, cartId, expected) => {
    const { form } = await checkingOut({ losesResponses: false, cartId })
    expect(form.result()).toMatchObject(expected)
  })
})

describe('an order', () => {
  beforeEach(() => {
    sessionStorage.clear()
    sessionStorage.setItem('prost.checkout', JSON.stringify({ address: ADA, paymentMethod: 'pm_card_visa' }))
  })

  it('is quoted and placed with the whole address and the preselected shipping method', async () => {
    const asked: Record<string, object> = {}
    const router = createRouter({ history: createMemoryHistory(), routes })
    await router.push('/checkout')
    const { plugin } = onSession(() => Promise.resolve(grant('ada')))
    const shippingOptions = [{ id: 'standard', isDefault: true, available: false }, { id: 'express', isDefault: false, available: true }]
    const { used } = onTestPage(
      useCheckout,
      ({ operationName, variables }) => {
        asked[operationName] = variables
        if (operationName !== 'Charges') return respondTo(operationName, cartOf()) ?? { checkout: { order: { id: 'an-order' }, userErrors: [] } }
        const charges = variables.shippingMethodId ? { total: WITH_SHIPPING } : null
        return { cart: { id: 'a-cart', discountCodes: [], shippingOptions, charges } }
      },
      [plugin, router, texts()],
    )
    await vi.waitFor(() => expect(used.charges.value).toBeTruthy())
    await used.placeOrder()
    expect(asked.Charges).toMatchObject({ address: { line1: ADA.line1, postalCode: '10115', city: 'Berlin' }, shippingMethodId: 'express' })
    expect(asked.Checkout).toMatchObject({ input: { shippingMethodId: 'express', expectedTotal: WITH_SHIPPING } })
  })

  it('to a country that is no longer served is an error at the country, with the current countries', async () => {
    const inputs: object[] = []
    let countryCode = 'DE'
    const router = createRouter({ history: createMemoryHistory(), routes })
    await router.push('/checkout')
    const { plugin } = onSession(() => Promise.resolve(grant('ada')))
    const { used } = onTestPage(
      useCheckout,
      ({ operationName, variables }) => {
        if (operationName === 'CheckoutOptions') return { ...OPTIONS, destinations: [{ ...inGermany, countryCode }] }
        const result = respondTo(operationName, cartOf())
        if (result) return result
        inputs.push(variables.input)
        countryCode = 'AT'
        const refusal = { code: 'DESTINATION_NOT_SERVED', field: null, message: 'choose an address in another country' }
        return { checkout: { order: null, userErrors: [refusal] } }
      },
      [plugin, router, texts()],
    )
    await vi.waitFor(() => expect(used.charges.value).toBeTruthy())
    await used.placeOrder()
    expect(inputs).toEqual([expect.objectContaining({ expectedTotal: WITH_SHIPPING })])
    expect(used.reach.value.countries).toEqual(['AT'])
    expect(used.errors.value).toMatchObject([{ field: ['countryCode'] }])

    used.form.shipping.setCountry('AT')
    await vi.waitFor(() => expect(used.errors.value).toEqual([]))
  })
})

describe('a checkout with two gift cards worth more than the order', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    sessionStorage.clear()
    sessionStorage.setItem('prost.checkout', JSON.stringify({ address: ADA, paymentMethod: 'pm_card_visa' }))
  })
  afterEach(() => void vi.useRealTimers())

  const finish = (work: Promise<unknown>) => Promise.all([work, vi.advanceTimersByTimeAsync(100)])

  async function withCards() {
    const shop = { losesResponses: false, cardBalance: '10.00' }
    const checkout = await checkingOut(shop)
    for (const code of ['FIRST', 'SECOND', 'SECOND']) await finish(checkout.giftCards.add(code))
    return { ...checkout, shop }
  }

  it('needs no other payment, and keeps the cards only for a retry of that cart', async () => {
    const { split, placeOrder, inputs, shop } = await withCards()
    expect(split.value?.shares.map(({ amount }) => amount.amount)).toEqual(['10.00', '6.90'])
    await finish(placeOrder())
    expect(inputs).toMatchObject([{ paymentMethod: 'none', giftCardCodes: ['FIRST', 'SECOND'], expectedTotal: WITH_SHIPPING }])
    expect((await checkingOut(shop)).giftCards.cards.value).toHaveLength(2)
    expect((await checkingOut({ ...shop, cartId: 'next-cart' })).giftCards.cards.value).toEqual([])
  })

  it('shows the new amount instead of ordering if they were spent meanwhile', async () => {
    const { split, placeOrder, inputs, shop, giftCards } = await withCards()
    shop.cardBalance = '5.00'
    await finish(placeOrder())
    expect([inputs, giftCards.hasChanged.value, split.value?.left.amount]).toEqual([[], true, '6.90'])
    await finish(placeOrder())
    expect(inputs).toMatchObject([{ paymentMethod: 'pm_card_visa' }])
  })
})
