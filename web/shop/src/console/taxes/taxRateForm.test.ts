import { expect, it } from 'vitest'
import { formOf, toInput } from './taxRateForm'

const input = (fields: object) => toInput({ ...formOf(null), percent: '7', ...fields })

it('reads a decimal comma and lists', () => {
  expect(input({ percent: '8,875', postalCodes: '902*, 90210...90215;\n', cities: 'Washington, D.C.; Napa' })).toMatchObject({
    countryCode: null,
    percent: '8.8750',
    postalCodes: ['902*', '90210...90215'],
    cities: ['Washington, D.C.', 'Napa'],
  })
})

it.each([{ percent: '' }, { percent: '100.001' }, { percent: '7.12345' }, { priority: '' }, { priority: '10001' }])('refuses %o', (fields) => {
  expect(input(fields)).toBeNull()
})

it('sends an exemption only with a rate of 0', () => {
  const exempt = { category: 'EXEMPT', exemptionReason: 'Small business' }
  expect(input({ ...exempt, percent: '0' })).toMatchObject(exempt)
  expect(input(exempt)).toMatchObject({ category: null, exemptionReason: null })
})
