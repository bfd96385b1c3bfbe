import { Client, fetchExchange } from '@urql/core'
import urql from '@urql/vue'
import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { defineComponent, h, ref } from 'vue'
import { createI18n } from 'vue-i18n'
import cart from '@/cart/i18n/en.json'
import type { UserError } from '@/graphql/errors'
import DiscountCodes from './DiscountCodes.vue'
import en from '../i18n/en.json'
import UnpaidOrderLink from '../payment/UnpaidOrderLink.vue'
import { blockingCodes } from './useDiscountCodes'
import type { CartCode } from './useDiscountCodes'
import { useGiftCards } from './useGiftCards'
import { codeChanges } from '../prices/useQuote'

const APPLIED: CartCode = { code: 'TEN', applied: true, blocksCheckout: false, problemCode: null, problem: null, unpaidOrderId: null, minSubtotal: null, minQuantity: null, countryCodes: [] }

const stubs = { Button: { template: '<button><slot /></button>' }, UnpaidOrderLink: true }

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const BALANCES: Record<string, object> = { '0001': euros('25.00'), '0002': euros('0.00'), '0003': { amount: '5.00', currencyCode: 'USD' } }

function checkGiftCard(code: string) {
  const lastCharacters = code.slice(-4)
  const balance = BALANCES[lastCharacters]
  return balance ? { giftCard: { lastCharacters, balance }, userErrors: [] } : { userErrors: [{ code: 'GIFT_CARD_NOT_FOUND' }] }
}

function field(codes: CartCode[], userErrors: UserError[] = [], refusal: Partial<CartCode> | null = null) {
  const sent: string[] = []
  const client = new Client({
    url: 'http://shop.example/graphql',
    exchanges: [fetchExchange],
    fetch: async (_, init) => {
      const { operationName, variables } = JSON.parse(String(init?.body))
      sent.push(`${operationName} ${variables.input.code}`)
      return Response.json({ data: { payload: operationName === 'CheckGiftCard' ? checkGiftCard(variables.input.code) : { refusal, userErrors } } })
    },
  })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: { ...en, ...cart } } as never })
  sessionStorage.removeItem('prost.checkout.giftCards')
  const Field = defineComponent(() => {
    const giftCards = useGiftCards(ref({ id: 'a-cart', total: euros('12.00') }))
    return () => h(DiscountCodes, { cartId: 'a-cart', codes, giftCards })
  })
  const page = mount(Field, { global: { plugins: [i18n, [urql, client]], stubs } })
  return { page, sent }
}

it.each([
  ['DISCOUNT_EXPIRED', {}, 'This code has expired.'],
  ['DISCOUNT_MINIMUM_SUBTOTAL', { minSubtotal: { amount: '30.00', currencyCode: 'EUR' } }, 'This code needs eligible items worth at least €30.00.'],
  ['DISCOUNT_MINIMUM_QUANTITY', { minQuantity: 3 }, 'This code needs at least 3 eligible items.'],
])('explains %s at the field', async (code, refusal, text) => {
  const { page, sent } = field([], [{ code, field: null, message: 'refused' }], refusal)
  await page.get('input').setValue(' old ')
  await page.get('form').trigger('submit')
  await vi.waitFor(() => expect(page.get('[role=alert]').text()).toBe(text))
  expect([sent, page.get('input').attributes('aria-invalid')]).toEqual([['ApplyDiscountCode old'], 'true'])
})

it('links to the unpaid order that has the last use of a code', async () => {
  const { page } = field([], [{ code: 'DISCOUNT_CUSTOMER_LIMIT', field: null, message: 'refused' }], { unpaidOrderId: 'an-order' })
  await page.get('input').setValue('ONCE')
  await page.get('form').trigger('submit')
  await vi.waitFor(() => expect(page.get('[role=alert]').text()).toContain('in use by your unpaid order'))
  expect(page.getComponent(UnpaidOrderLink).props('id')).toBe('an-order')
})

it('names the minimum of a code that no longer applies, and reloads the prices after its removal', async () => {
  const minSubtotal = { amount: '30.00', currencyCode: 'EUR' }
  const { page, sent } = field([{ ...APPLIED, applied: false, problemCode: 'DISCOUNT_MINIMUM_SUBTOTAL', minSubtotal }])
  expect(page.get('li').text()).toContain('at least €30.00')
  const before = codeChanges.value
  await page.get('li button').trigger('click')
  await vi.waitFor(() => expect(codeChanges.value).toBe(before + 1))
  expect(sent).toEqual(['RemoveDiscountCode TEN'])
})

it('blames the code that a refused checkout names', () => {
  const codes = [APPLIED, { ...APPLIED, code: 'ONCE' }]
  const refusal = { code: 'DISCOUNT_CUSTOMER_LIMIT', field: null, message: 'you have reached your limit for the code ONCE' }
  expect(blockingCodes(codes, [])).toEqual([])
  expect(blockingCodes(codes, [refusal])).toMatchObject([{ code: 'ONCE', problemCode: refusal.code }])
})

it.each([
  ['oo0l', 'Gift card ending in 0001', 1],
  ['0002', 'This gift card has no balance left.', 1],
  ['0003', 'This gift card is for another currency.', 1],
  ['sale', 'Code aaaa-bbbb cccc-dddd-sale was added.', 2],
])('tries a long code ending in %s as a gift card, and only an unknown one as a discount', async (end, text, requests) => {
  const { page, sent } = field([])
  await page.get('input').setValue(`aaaa-bbbb cccc-dddd-${end}`)
  await page.get('form').trigger('submit')
  await vi.waitFor(() => expect(page.text()).toContain(text))
  expect(sent).toHaveLength(requests)
})
