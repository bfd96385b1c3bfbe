<script setup lang="ts">
import AddressInputs from './AddressInputs.vue'
import { reachOf } from '../shipping/destinations'
import type { AddressFormState } from './useAddressForm'

/** The fields of a billing address, which can be in any country. */
defineProps<{ address: AddressFormState }>()
const everywhere = reachOf([], '')
</script>

<template>
  <fieldset class="min-w-0 space-y-5">
    <legend class="font-semibold text-highlighted">{{ $t('checkout.address.billing') }}</legend>
    <slot />
    <AddressInputs :address="address" :reach="everywhere" folded />
  </fieldset>
</template>
