import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { createI18n } from 'vue-i18n'
import FormDialog from './FormDialog.vue'
import type { FormProps } from './form'

const add = vi.hoisted(() => vi.fn())
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add }) }))
beforeEach(() => void add.mockClear())

const stubs = {
  Modal: { name: 'Modal', props: ['dismissible', 'close'], template: '<div><slot name="body" /></div>' },
  Button: { template: '<button><slot /></button>' },
}

function open(props: FormProps) {
  const events: string[] = []
  const listeners = { onTried: () => events.push('tried'), onDone: () => events.push('done'), onClose: () => events.push('close') }
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(FormDialog, {
    props: { title: 'Delete', text: 'It is gone for good.', success: 'Deleted', ...props, ...listeners },
    global: { plugins: [i18n], stubs },
  })
  return { page, events, submit: () => page.get('form').trigger('submit').then(flushPromises) }
}

it('shows a toast and closes after a success', async () => {
  const { events, submit } = open({ submit: async () => ({ id: 'one' }) })
  await submit()
  expect(events).toEqual(['tried', 'done', 'close'])
  expect(add.mock.calls).toMatchObject([[{ title: 'Deleted' }]])
})

it('stays open after a failure, and shows only the errors of this attempt', async () => {
  const userErrors = ref([{ code: 'EARLIER', field: null, message: 'an earlier refusal' }])
  const refuse = () => void (userErrors.value = [{ code: 'IN_USE', field: null, message: 'it is in use' }])
  const { page, events, submit } = open({ action: { userErrors, reset: () => (userErrors.value = []) }, submit: refuse })
  expect(page.find('[role=alert]').exists()).toBe(false)
  await submit()
  expect(page.get('[role=alert]').text()).toBe('it is in use')
  expect(events).toEqual(['tried'])
  expect(add).not.toHaveBeenCalled()
})

it('submits only if the fields follow their rules', async () => {
  const problems = [{ name: 'price', message: 'Enter a price.' }]
  const { events, submit } = open({ fields: { state: { price: '' }, domain: 'console', rules: () => problems }, submit: () => true })
  await submit()
  expect(events).toEqual([])
  problems.pop()
  await submit()
  expect(events).toContain('done')
})

it('cannot be closed during an uninterruptible action', async () => {
  const pending = ref(true)
  const { page } = open({ action: { pending }, uninterruptible: true, submit: () => true })
  const ways = () => [...Object.values(page.getComponent({ name: 'Modal' }).props()), !page.get('button').element.disabled]
  expect(ways()).toEqual([false, false, false])
  pending.value = false
  await flushPromises()
  expect(ways()).toEqual([true, true, true])
})

it('has no form that Enter could submit, if it has nothing to submit', () => {
  expect(open({}).page.find('form').exists()).toBe(false)
})

it('reports a success that arrives after it was closed', async () => {
  let succeed: (result: boolean) => void = vi.fn()
  const { page, events, submit } = open({ submit: () => new Promise((resolve) => (succeed = resolve)) })
  await submit()
  page.unmount()
  succeed(true)
  await flushPromises()
  expect(events).toEqual(['tried', 'done'])
})
