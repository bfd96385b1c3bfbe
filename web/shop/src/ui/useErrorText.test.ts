import { CombinedError } from '@urql/core'
import { mount } from '@vue/test-utils'
import { createI18n } from 'vue-i18n'
import { describe, expect, it } from 'vitest'
import ActionErrors from './ActionErrors.vue'
import en from './i18n/en.json'

const i18n = createI18n({ legacy: false, locale: 'en', messages: { en } as never })
const text = (key: string) => (i18n.global as unknown as { t: (key: string) => string }).t(key)

function said(props: { errors?: { code: string; field: string[] | null; message: string }[]; fault?: CombinedError }) {
  return mount(ActionErrors, { props: { errors: [], domain: 'account', ...props }, global: { plugins: [i18n] } }).text()
}

const faultWith = (code: string) => new CombinedError({ graphQLErrors: [{ message: 'no', extensions: { code } }] })

describe('error texts', () => {
  it('ask the user to wait after too many attempts', () => {
    expect(said({ fault: faultWith('RATE_LIMITED') })).toBe(text('ui.fault.tooMany'))
  })

  it('distinguish a lost connection from a server error', () => {
    expect(said({ fault: new CombinedError({ networkError: new Error('lost') }) })).toBe(text('ui.fault.offline'))
    expect(said({ fault: faultWith('INTERNAL') })).toBe(text('ui.fault.text'))
  })

  it('ask the user to wait while the same request is in progress', () => {
    expect(said({ fault: faultWith('REQUEST_IN_FLIGHT') })).toBe(text('ui.errors.REQUEST_IN_FLIGHT'))
  })

  it('exist for the codes that any service can return', () => {
    const refusal = { code: 'IDEMPOTENCY_KEY_REUSED', field: null, message: 'the words of the server' }
    expect(said({ errors: [refusal] })).toBe(text('ui.errors.IDEMPOTENCY_KEY_REUSED'))
    expect(said({ errors: [{ ...refusal, code: 'UNHEARD_OF' }] })).toBe('the words of the server')
  })
})
