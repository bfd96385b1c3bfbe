<script setup lang="ts">
import { emptyAddress } from '@/checkout/address/address'
import type { AddressForm } from '@/checkout/address/address'

/** Fills in a sample address. Only the demo shows it. */
defineEmits<{ choose: [address: AddressForm] }>()

const MADE_UP: AddressForm = {
  ...emptyAddress(),
  fullName: 'Ada Lovelace',
  line1: 'Hauptstraße 1',
  postalCode: '10115',
  city: 'Berlin',
  countryCode: 'DE',
}
</script>

<template>
  <p class="text-sm text-muted">
    {{ $t('demo.address.text') }}
    <button
      type="button"
      class="font-medium text-primary underline underline-offset-4"
      @click="$emit('choose', { ...MADE_UP })"
    >
      {{ $t('demo.address.choose') }}
    </button>
  </p>
</template>
