import { beforeAll, expect, it, vi } from 'vitest'
import { computed } from 'vue'
import { fieldProblem, fieldText } from './fieldValue'

// A value that is rendered before its texts have loaded must follow them.
const early = computed(() => fieldText('BOOLEAN', 'true'))
beforeAll(() => vi.waitUntil(() => early.value === 'Yes', 10_000))

it.each([
  [{ type: 'TEXT', maxLength: 2 }, '😀😀', 'abc', 'Enter at most 2 characters.'],
  [{ type: 'NUMBER', min: '0' }, '0.5', '-1', 'Enter 0 or more.'],
  [{ type: 'NUMBER' }, '', '1e3', 'Enter a number.'],
  [{ type: 'DATE' }, '2028-02-29', '2027-02-29', 'Enter a valid date.'],
  [{ type: 'DATE', earliestDate: '2027-01-08' }, '2027-01-08', '2027-01-07', expect.stringMatching(/^Choose .*8.* 2027 or a later day/)],
  [{ type: 'DATE', closedWeekdays: ['SUNDAY', 'MONDAY'] }, '2027-01-09', '2027-01-10', 'These days are not available: Monday, Sunday.'],
  [{ type: 'CHOICE', choices: ['Oak'] }, 'Oak', 'Elm', 'Choose one of the options.'],
  [{ type: 'BOOLEAN', required: true }, 'true', 'false', 'This field is required.'],
])('%j accepts %j and refuses %j', (rules, valid, invalid, message) => {
  const field = { key: 'a', label: 'A', ...rules }
  expect([fieldProblem(field, valid), fieldProblem(field, invalid)]).toEqual([undefined, message])
})

it('formats a value, unless it has another type', () => {
  expect([fieldText('BOOLEAN', 'false'), fieldText('NUMBER', '2019'), fieldText('DATE', 'soon')]).toEqual(['No', '2019', 'soon'])
})
