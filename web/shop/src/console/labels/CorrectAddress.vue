<script setup lang="ts">
import { useQuery } from '@urql/vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { AddressDialog } from '../orders/addressDialog'
import { OrderAddressesQuery } from './documents'

/** Loads an order's current addresses, and opens the dialog that changes them. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const { data, error } = useQuery({
  query: OrderAddressesQuery,
  variables: { id: props.id },
  requestPolicy: 'network-only',
})
</script>

<template>
  <AddressDialog
    v-if="data?.order?.shippingAddress"
    open
    :order-id="id"
    :address="data.order.shippingAddress"
    :billing-address="data.order.billingAddress"
    :warning="
      data.order.payments?.some(({ method }) => method === 'paypal')
        ? $t('consoleOrders.flags.addressWarning')
        : undefined
    "
    @tried="emit('tried')"
    @update:open="emit('close')"
  />
  <ActionErrors v-else domain="console" :errors="[]" :fault="error" />
</template>
