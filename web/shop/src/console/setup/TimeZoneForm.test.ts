import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import TimeZoneForm from './TimeZoneForm.vue'

const send = vi.hoisted(() => vi.fn())
vi.mock('@urql/vue', async (original) => ({
  ...(await original<object>()),
  useMutation: () => ({ executeMutation: send }),
}))
vi.mock('@/shop/useShop', () => ({ useShop: () => ({ refresh: vi.fn() }) }))

afterEach(() => void vi.restoreAllMocks())

it.each([
  ['Europe/Berlin', 'Europe/Berlin'],
  ['UTC', 'Etc/UTC'],
])('in a browser in %s, saves %s unless another zone is selected', async (timeZone, saved) => {
  vi.spyOn(Intl.DateTimeFormat.prototype, 'resolvedOptions').mockReturnValue({ timeZone } as never)
  send.mockResolvedValue({ data: { updateShop: { userErrors: [] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const form = mount(TimeZoneForm, { global: { plugins: [i18n], stubs: { Button: true, ActionErrors: true } } })
  expect(form.get('select').element.value).toBe(saved)
  await form.trigger('submit').then(flushPromises)
  expect(send.mock.lastCall).toMatchObject([{ input: { timeZone: saved } }])
  expect(form.emitted('saved')).toHaveLength(1)
})
