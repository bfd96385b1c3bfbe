<script setup lang="ts">
import type { Address } from '@/checkout/address/address'
import AddressLines from '@/checkout/address/AddressLines.vue'

/** An order's addresses. One that ships nothing shows only the address that is billed. */
defineProps<{ shipping: Address; billing: Address | null; ships: boolean }>()
</script>

<template>
  <template v-if="ships">
    <h2 class="text-sm text-muted">{{ $t('checkout.address.title') }}</h2>
    <AddressLines :address="shipping" class="mt-1" />
  </template>
  <template v-if="billing || !ships">
    <h2 class="text-sm text-muted not-first:mt-4">{{ $t('checkout.address.billing') }}</h2>
    <AddressLines :address="billing ?? shipping" class="mt-1" />
  </template>
</template>
