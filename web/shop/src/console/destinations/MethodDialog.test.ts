import { Client, fetchExchange } from '@urql/core'
import urql from '@urql/vue'
import { enableAutoUnmount, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import en from './i18n/en.json'
import MethodDialog from './MethodDialog.vue'
import type { Method } from './methodForm'
import type { Zone } from './zones'

enableAutoUnmount(afterEach)

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const methodOf = (id: string, amount: string, places: Partial<Method> = {}) =>
  ({ id, name: id, pickup: false, price: euros(amount), regions: [], excludedRegions: [], postalCodes: [], excludedPostalCodes: [], ...places }) as Method
const zone = { countryCode: 'ES', shipping: euros('4.90'), countries: [{ countryCode: 'ES' }] } as Zone

/** The dialog in front of a shop that loses the first `lost` updates. */
function open(method: Method | null, methods: Method[], lost = 0) {
  const sent: Record<string, unknown>[] = []
  function respond({ operationName, variables }: { operationName: string; variables: { input: Record<string, unknown> } }) {
    if (operationName === 'Country') return { country: { code: 'ES', regions: [{ code: 'PM', name: 'Balears' }] } }
    if (variables.input.id && lost-- > 0) throw new TypeError('the connection was lost')
    sent.push(variables.input)
    return { saved: { shippingMethod: { id: 'Islands' }, userErrors: [] } }
  }
  const client = new Client({
    url: 'http://shop.example/graphql',
    preferGetMethod: false,
    exchanges: [fetchExchange],
    fetch: async (_, init) => Response.json({ data: respond(JSON.parse(String(init?.body))) }),
  })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en }, missingWarn: false, fallbackWarn: false })
  const stubs = { Modal: { template: '<div><slot name="body" /></div>' }, SurchargeFields: true, ActionErrors: true, RouterLink: true }
  const onDone = vi.fn()
  const page = mount(MethodDialog, { props: { zone, method, methods }, attrs: { onDone }, global: { plugins: [i18n, [urql, client]], stubs } })
  return { page, sent, onDone, save: () => page.get('form').trigger('submit') }
}

it('closes the places of a new method to the cheaper ones, and adds it once if that needs a second try', async () => {
  const { page, sent, onDone, save } = open(null, [methodOf('Standard', '4.90'), methodOf('Express', '19.00')], 1)
  await page.get('[name=name]').setValue('Islands')
  await page.get('[name=price]').setValue('14.90')
  await (await vi.waitUntil(() => page.findAll('select')[0])).setValue('PM')
  expect(page.text()).toContain('Don’t offer “Express” in these places')
  await save()
  await vi.waitUntil(() => page.getComponent({ name: 'ActionErrors' }).props('fault'))
  await save()
  await vi.waitFor(() => expect(onDone).toHaveBeenCalledOnce())
  expect(sent).toMatchObject([{ countryCode: 'ES', regions: ['PM'] }, { id: 'Islands' }, { id: 'Standard', excludedRegions: ['PM'] }])
})

it('moves the exclusions with an edit, and warns of a place without a method', async () => {
  const islands = methodOf('Islands', '14.90', { postalCodes: ['07*', '35*'] })
  const { page, sent, onDone, save } = open(islands, [methodOf('Standard', '4.90', { excludedPostalCodes: ['07*', '35*', '51*'] }), islands])
  await page.get('[name=postalCodes]').setValue('07*, 38*')
  expect(page.get('[role=status]').text()).toMatch(/order: 51\*$/)
  await save()
  await vi.waitFor(() => expect(onDone).toHaveBeenCalledOnce())
  expect(sent).toMatchObject([{ postalCodes: ['07*', '38*'] }, { id: 'Standard', excludedPostalCodes: ['07*', '51*', '38*'] }])
})

it.each([
  ['3.90', ['07*']],
  ['19.00', []],
])('closes a new method of %s to the islands if it is cheaper than theirs', async (price, excludedPostalCodes) => {
  const local = methodOf('Same day', '9.90', { postalCodes: ['28*'] })
  const methods = [methodOf('Standard', '4.90', { excludedPostalCodes: ['07*'] }), methodOf('Islands', '14.90', { postalCodes: ['07*'] }), local]
  const { page, sent, onDone, save } = open(null, methods)
  await page.get('[name=name]').setValue('Economy')
  await page.get('[name=price]').setValue(price)
  expect(page.text()).toContain('Don’t offer this method in the places of “Islands”')
  await save()
  await vi.waitFor(() => expect(onDone).toHaveBeenCalledOnce())
  expect(sent).toMatchObject([{ name: 'Economy', excludedPostalCodes }])
})
