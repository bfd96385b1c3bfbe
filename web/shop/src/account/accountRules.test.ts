import { describe, expect, it } from 'vitest'
import { faultsOf, isSameEmail } from './accountRules'

const good = { email: 'ada@prost.example', username: 'Ada', password: '12345678' }
const namesOf = (fields: Parameters<typeof faultsOf>[0]) => faultsOf(fields).map(({ name }) => name)

describe('account validation', () => {
  it('accepts valid fields', () => {
    expect(faultsOf(good)).toEqual([])
  })

  it('names each invalid field', () => {
    expect(namesOf({ email: 'ada', username: '  ', password: '1234567' })).toEqual(['email', 'username', 'password'])
  })

  it('accepts international and pasted addresses, but no stray dots', () => {
    for (const email of ['mira@bücher.example', '\u202a mira@example.com \u202c']) expect(namesOf({ email })).toEqual([])
    for (const email of ['mira.@example.com', 'mi..ra@example.com']) expect(namesOf({ email })).toEqual(['email'])
  })

  it('treats a domain and its punycode as equal', () => {
    expect(isSameEmail('\u202aMira@bücher.example', 'mira@xn--bcher-kva.example')).toBe(true)
    for (const typed of ['', 'mira@', 'mira@bucher.example']) expect(isSameEmail(typed, 'mira@xn--bcher-kva.example')).toBe(false)
  })

  it('measures a password’s minimum in characters and its maximum in bytes', () => {
    expect(namesOf({ password: 'ä'.repeat(8) })).toEqual([])
    expect(namesOf({ password: 'ä'.repeat(37) })).toEqual(['password'])
    expect(namesOf({ password: 'a'.repeat(72) })).toEqual([])
  })

  it('ignores fields that the form does not have', () => {
    expect(namesOf({ newPassword: 'short' })).toEqual(['newPassword'])
  })
})
