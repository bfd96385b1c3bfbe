import { expect, it } from 'vitest'
import { levelOf, withLevel } from './permissions'

it('shows the highest level of an area', () => {
  expect(levelOf(['ORDERS_READ', 'ORDERS_WRITE'], 'ORDERS')).toBe('WRITE')
  expect(levelOf(['ORDERS_WRITE'], 'REFUNDS')).toBe('NONE')
})

it('shows that refunds include reading orders', () => {
  expect(levelOf(['REFUNDS_WRITE'], 'ORDERS')).toBe('READ')
})

it('changes one area and keeps the others', () => {
  const before = ['CATALOGUE_READ', 'CATALOGUE_WRITE', 'SYSTEM_READ'] as const
  expect(withLevel(before, 'CATALOGUE', 'READ')).toEqual(['CATALOGUE_READ', 'SYSTEM_READ'])
  expect(withLevel(before, 'SYSTEM', 'NONE')).toEqual(['CATALOGUE_WRITE'])
})

it('grants the reports apart from the orders', () => {
  expect(levelOf(['ORDERS_WRITE'], 'REPORTS')).toBe('NONE')
  expect(withLevel(['ORDERS_WRITE'], 'REPORTS', 'READ')).toEqual(['ORDERS_WRITE', 'REPORTS_READ'])
  expect(withLevel(['ORDERS_WRITE', 'REPORTS_READ'], 'ORDERS', 'NONE')).toEqual(['REPORTS_READ'])
})
