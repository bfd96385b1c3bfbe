import { expect, it } from 'vitest'
import { inputOf, rowOf } from './inputForm'

it('keeps the key of a relabelled input, and derives that of a new one', () => {
  const keys = [{ key: 'name', label: 'Engraving' }, { label: ' Gift wrap ' }].map((input) => inputOf(rowOf(input, 'en'), 'EUR').key)
  expect(keys).toEqual(['name', 'gift_wrap'])
})

it('sends only the limits of the chosen type, and marks an invalid surcharge', () => {
  const row = { ...rowOf({ type: 'CHOICE', maxLength: 20 }, 'de'), choices: 'Red\n\n Blue\nRed', surcharge: '2,5' }
  expect(inputOf(row, 'EUR')).toMatchObject({ maxLength: undefined, choices: ['Red', 'Blue'], surcharge: { amount: '2.50' } })
  expect(inputOf(row, 'JPY').surcharge).toBeNull()
})
