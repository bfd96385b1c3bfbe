import { afterEach, describe, expect, it } from 'vitest'
import { setShop } from '@/shop/useShop'
import { digitsOfRevenue, endings, everyDay, funnelSteps, mainCurrency, otherRevenue } from './figures'

const sale = (day: string, orders: number, amount: string, currencyCode = 'EUR') => ({
  day,
  orders,
  cancelled: 0,
  revenue: { amount, currencyCode },
})

describe('sales per day', () => {
  const today = new Date('2026-11-20T23:00:00Z')

  afterEach(() => setShop({}))

  it('end with today in the time zone of the shop', () => {
    setShop({ timeZone: 'Asia/Kolkata' })
    expect(everyDay([], today, 2).map(({ day }) => day)).toEqual(['2026-11-20', '2026-11-21'])
  })

  it('have no gaps', () => {
    const days = everyDay([sale('2026-11-18', 3, '30.00')], today, 4)
    expect(days.map(({ day, orders }) => [day, orders])).toEqual([
      ['2026-11-17', 0],
      ['2026-11-18', 3],
      ['2026-11-19', 0],
      ['2026-11-20', 0],
    ])
  })

  it('count every order, but add up one currency only', () => {
    const sales = [sale('2026-11-20', 3, '30.00'), sale('2026-11-20', 1, '99.00', 'USD')]
    expect(mainCurrency(sales)).toBe('EUR')
    expect(everyDay(sales, today, 1)).toEqual([{ day: '2026-11-20', orders: 4, revenueMinor: 3000 }])
  })

  it('report sales in other currencies separately', () => {
    const sales = [sale('2026-11-18', 5, '30.00'), sale('2026-11-19', 1, '99.00', 'USD'), sale('2026-11-20', 1, '0.50', 'USD')]
    expect(otherRevenue(sales)).toEqual([{ currencyCode: 'USD', amount: '99.50' }])
    expect(otherRevenue(sales.slice(0, 1))).toEqual([])
  })

  it('are summed exactly', () => {
    const sales = Array.from({ length: 3 }, () => sale('2026-11-20', 1, '0.10'))
    expect(everyDay(sales, today, 1)[0]?.revenueMinor).toBe(30)
    expect([digitsOfRevenue(sales), digitsOfRevenue([sale('2026-11-20', 1, '100', 'JPY')])]).toEqual([2, 0])
  })

  it('are negative if refunds exceed sales', () => {
    const sales = [sale('2026-11-19', 1, '30.00'), sale('2026-11-20', 0, '-12.50')]
    expect(everyDay(sales, today, 2).map(({ revenueMinor }) => revenueMinor)).toEqual([3000, -1250])
  })

  it('are in the currency of the shop, unless all were in others', () => {
    setShop({ currency: 'USD' })
    const euros = sale('2026-11-20', 3, '30.00')
    expect([[], [euros, sale('2026-11-20', 1, '9.00', 'USD')], [euros]].map(mainCurrency)).toEqual(['USD', 'USD', 'EUR'])
  })
})

it('the funnel shows each step’s conversion rate, unless it would exceed the whole', () => {
  const steps = funnelSteps({
    cartsFilled: 10,
    checkouts: 20,
    confirmed: 12,
    shipped: 0,
    delivered: 0,
  })
  expect(steps.map(({ kept }) => kept)).toEqual([null, null, 0.6, 0, null])
  expect(steps[1]?.share).toBe(1)
})

it('outcomes are summed over the days', () => {
  const found = endings([
    { outcome: 'CONFIRMED', code: null, sagas: 3 },
    { outcome: 'CONFIRMED', code: null, sagas: 1 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 4 },
  ])
  expect(found).toEqual([
    { outcome: 'CONFIRMED', code: null, sagas: 4, share: 0.5 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 4, share: 0.5 },
  ])
})
