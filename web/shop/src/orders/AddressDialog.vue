<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import AddressInputs from '@/checkout/address/AddressInputs.vue'
import BillingInputs from '@/checkout/address/BillingInputs.vue'
import { ofAddress, toForm, toInput } from '@/checkout/address/address'
import type { Address } from '@/checkout/address/address'
import { reachOf } from '@/checkout/shipping/destinations'
import type { Reach } from '@/checkout/shipping/destinations'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { useDestinations } from '@/checkout/shipping/useDestinations'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import { CorrectOrderAddressMutation } from './documents'

/** Changes an unshipped order's address, in the storefront and the console. */
const props = defineProps<{
  orderId: string
  address: Address
  billingAddress?: Address | null
  warning?: string
  invoiced?: boolean
  digital?: boolean
}>()
const emit = defineEmits<{ tried: [] }>()
const open = defineModel<boolean>('open', { required: true })
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(CorrectOrderAddressMutation)

const { destinations } = useDestinations()
/** With shipping zones the country is fixed, because another one would change the total. */
const isFixed = computed(() => destinations.value?.length !== 0)
const reach = computed<Reach>(() =>
  isFixed.value ? { countries: [toForm(props.address).countryCode], isServed: () => true } : reachOf([], ''),
)

const shipping = useAddressForm('shipping', toForm(props.address))
const billing = useAddressForm('billing', toForm(props.billingAddress ?? props.address))
const hasBilling = ref(Boolean(props.billingAddress))
const rules = () => [...shipping.faults(), ...(hasBilling.value ? billing.faults() : [])]
const serverErrors = computed(() => ofAddress(userErrors.value))

async function correct() {
  const billed = hasBilling.value ? toInput(billing.result()) : null
  const payload = await run({ id: props.orderId, shippingAddress: toInput(shipping.result()), billingAddress: billed })
  // A rejection means that the page is outdated.
  emit('tried')
  if (!payload) return
  toast.add({ title: t('orders.address.done'), icon: 'i-lucide-check' })
  open.value = false
}
</script>

<template>
  <UModal
    v-model:open="open"
    :title="$t(digital ? 'checkout.address.billing' : 'orders.address.title')"
    :description="digital ? undefined : $t('orders.address.text')"
  >
    <template #body>
      <FieldForm
        :state="{ ...shipping.state, ...billing.state }"
        domain="checkout"
        :errors="serverErrors"
        :rules="rules"
        @submit="correct"
      >
        <p v-if="warning" role="alert" class="border-l-2 border-warning py-1 pl-4 text-sm">{{ warning }}</p>
        <p v-if="invoiced" class="text-sm text-muted">{{ $t('orders.address.invoiced') }}</p>
        <AddressInputs
          :address="shipping"
          :reach="reach"
          :billed="digital"
          :country-help="destinations && isFixed && !digital ? $t('checkout.fields.countryFixed') : undefined"
        />
        <UCheckbox
          v-if="!billingAddress && !digital"
          v-model="hasBilling"
          :label="$t('checkout.address.otherBilling')"
        />
        <BillingInputs v-if="hasBilling" :address="billing" />
        <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="orders" />
        <div class="flex flex-wrap justify-end gap-3">
          <UButton color="neutral" variant="outline" size="lg" @click="open = false">
            {{ $t('orders.address.keep') }}
          </UButton>
          <UButton type="submit" size="lg" :loading="pending">{{ $t('orders.address.confirm') }}</UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
