<script setup lang="ts">
import { StorageSerializers, useSessionStorage } from '@vueuse/core'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import type { UserError } from '@/graphql/errors'
import FieldForm from '@/ui/FieldForm.vue'
import AddressInputs from './AddressInputs.vue'
import BillingInputs from './BillingInputs.vue'
import { emptyAddress, ofAddress } from './address'
import type { AddressForm } from './address'
import type { Reach } from './destinations'
import { useAddressForm } from './useAddressForm'
import { useLastAddress } from './useCheckout'

const props = defineProps<{ reach: Reach; errors: readonly UserError[] }>()
const emit = defineEmits<{ done: [] }>()
const entered = defineModel<AddressForm | null>({ required: true })
const enteredBilling = defineModel<AddressForm | null>('billing')
/** The form's current address, for the shipping quote. */
const country = defineModel<string>('country', { required: true })

const DemoAddress = defineAsyncComponent(() => import('@/demo/DemoAddress.vue'))

const lastAddress = useLastAddress()
/** A draft that survives a reload. The step is complete only once the form is submitted. */
const draft = useSessionStorage<AddressForm | null>('prost.checkout.draft', null, { serializer: StorageSerializers.object })
const billingDraft = useSessionStorage<AddressForm | null>('prost.checkout.billingDraft', null, { serializer: StorageSerializers.object })
const earlierBilling = draft.value ? billingDraft.value : enteredBilling.value
const shipping = useAddressForm('shipping', { ...emptyAddress(props.reach), ...(draft.value ?? entered.value) })
const billing = useAddressForm('billing', { ...emptyAddress(props.reach), ...earlierBilling })
const hasBilling = ref(Boolean(earlierBilling))
const form = computed(() => shipping.values)
const isPrefilled = ref(false)

const rules = () => [...shipping.faults(props.reach.isServed), ...(hasBilling.value ? billing.faults() : [])]
watch(
  () => form.value.countryCode,
  (countryCode) => (country.value = countryCode),
  { immediate: true },
)

// Only into an empty form: nothing that was typed is overwritten.
watch(
  lastAddress,
  (address) => {
    if (!address || entered.value || form.value.fullName || form.value.line1) return
    Object.assign(form.value, address)
    isPrefilled.value = true
  },
  { immediate: true },
)

const serverErrors = computed(() => ofAddress(props.errors))

function take(address: AddressForm) {
  Object.assign(form.value, address)
  draft.value = address
}

function keep() {
  draft.value = { ...form.value }
  billingDraft.value = hasBilling.value ? { ...billing.values } : null
}

watch(hasBilling, () => {
  if (!billing.values.line1) billing.setCountry(form.value.countryCode)
  keep()
})

function submit() {
  entered.value = shipping.result()
  enteredBilling.value = hasBilling.value ? billing.result() : null
  draft.value = null
  billingDraft.value = null
  emit('done')
}
</script>

<template>
  <FieldForm
    :state="{ ...shipping.state, ...billing.state }"
    domain="checkout"
    :errors="serverErrors"
    :rules="rules"
    class="mt-8"
    @input="keep"
    @change="keep"
    @submit="submit"
  >
    <p v-if="isPrefilled" class="text-sm text-muted">{{ $t('checkout.address.prefilled') }}</p>
    <DemoAddress v-else @choose="take" />
    <AddressInputs
      :address="shipping"
      :reach="reach"
      :country-help="reach.isPickupOnly?.(shipping.values.countryCode) ? $t('checkout.delivery.pickupOnly') : undefined"
    />
    <UCheckbox v-model="hasBilling" :label="$t('checkout.address.otherBilling')" />
    <BillingInputs v-if="hasBilling" :address="billing" />
    <UButton type="submit" size="xl" trailing-icon="i-lucide-arrow-right">{{ $t('checkout.address.next') }}</UButton>
  </FieldForm>
</template>
