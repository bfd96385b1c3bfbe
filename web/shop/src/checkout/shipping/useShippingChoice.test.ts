import { expect, it } from 'vitest'
import { nextTick, ref } from 'vue'
import type { ShippingOption } from '../prices/useCharges'
import type { Entered } from '../useEntered'
import { useShippingChoice } from './useShippingChoice'

const option = (id: string, available = true) => ({ id, available, isDefault: id === 'standard' }) as ShippingOption

function choosing(address = ref('')) {
  const options = ref<ShippingOption[]>()
  const choice = useShippingChoice(ref<Entered>({ address: null, paymentMethod: null }), ref('DE'), options, ref(false), address)
  return async (...offered: ShippingOption[]) => {
    options.value = offered
    await nextTick()
    return { methodId: choice.methodId.value, isUnavailable: choice.isUnavailable.value }
  }
}

it('stores no choice if there is only the default', async () => {
  expect(await choosing()(option('standard'))).toEqual({ methodId: null, isUnavailable: false })
})

it('preselects the only method if it is the pickup of another zone', async () => {
  expect(await choosing()(option('pickup'))).toEqual({ methodId: 'pickup', isUnavailable: false })
})

it('preselects the first available method, and never swaps it', async () => {
  const offer = choosing()
  expect(await offer(option('standard', false), option('express'))).toEqual({ methodId: 'express', isUnavailable: false })
  const stuck = { methodId: 'express', isUnavailable: true }
  expect(await offer(option('standard'), option('express', false))).toEqual(stuck)
  expect(await offer(option('standard'))).toEqual(stuck)
})

it('needs no second quote for a preselected default, and never swaps that either', async () => {
  const offer = choosing()
  expect(await offer(option('standard'), option('express'))).toEqual({ methodId: null, isUnavailable: false })
  expect(await offer(option('standard', false), option('express'))).toEqual({ methodId: 'standard', isUnavailable: true })
})

it('chooses again when the address gets other methods', async () => {
  const address = ref('')
  const offer = choosing(address)
  await offer(option('standard'), option('pickup'))
  address.value = 'Helgoland'
  expect(await offer(option('islands'), option('pickup'))).toEqual({ methodId: 'islands', isUnavailable: false })
  address.value = 'Hamburg'
  expect(await offer(option('standard'), option('pickup'))).toEqual({ methodId: null, isUnavailable: false })
})

it('forgets the choice if nothing is shipped', async () => {
  const offer = choosing()
  await offer(option('standard', false), option('express'))
  expect(await offer()).toEqual({ methodId: null, isUnavailable: false })
})
