import { expect, it } from 'vitest'
import type { ImportRow } from '../imports/documents'
import { moveJobs, otherCurrency } from './moveJobs'

const job = (id: string, kind: string, status = 'READY', keepEdits = true) => ({ id, kind, status, keepEdits, fileName: kind }) as ImportRow
const ids = (jobs: ImportRow[]) => jobs.map(({ id }) => id)

it('a move imports products before discounts, older files first, and no file that would overwrite edits', () => {
  const all = [job('newer', 'PRODUCTS'), job('plain', 'PRODUCTS', 'READY', false), job('older', 'PRODUCTS'), job('codes', 'DISCOUNTS')]
  expect(ids(moveJobs(all).open)).toEqual(['older', 'newer', 'codes'])
})

it('a file that was imported twice is listed once', () => {
  expect(ids(moveJobs([job('second', 'ORDERS', 'COMPLETED'), job('first', 'ORDERS', 'COMPLETED')]).done)).toEqual(['second'])
})

it.each([
  [['USD'], 'EUR', 'USD'],
  [['USD', 'EUR'], 'EUR', undefined],
  [[], 'GBP', 'GBP'],
  [[], 'EUR', undefined],
])('orders in %j and prices in %s suggest %s to a shop in EUR', (orders, prices, suggested) => {
  const summary = { totals: orders.map((currencyCode) => ({ currencyCode })), samplePrices: [{ price: { currencyCode: prices } }] }
  expect(otherCurrency([{ summary } as ImportRow], 'EUR')).toBe(suggested)
})
